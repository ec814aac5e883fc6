package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.Directories;
import io.cairn.agent.task.SinkTaskCode;
import io.cairn.api.Serializers;
import io.cairn.api.outbox.Outbox;
import io.cairn.api.outbox.OutboxStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A snapshot of the first version that stages output, with three records that nobody has taken yet.
 * It is read for ever, and never made again.
 */
class GoldenOutboxTest {
  @TempDir Path directory;
  private final List<String> taken = new ArrayList<>();

  /** Notes what it is given. */
  private final class Noting implements OutboxStore<String> {
    @Override
    public OptionalLong takeOver(String outbox) {
      return OptionalLong.of(0); // it was begun before the snapshot
    }

    @Override
    public void write(String outbox, long batch, Iterable<String> records) {
      records.forEach(record -> taken.add(outbox + " " + batch + " " + record));
    }

    @Override
    public void close() {}
  }

  private Instances.Start<SinkTaskCode<String>> start(long attempt) {
    return new Instances.Start<>(
        directory.resolve("state-" + attempt),
        context ->
            new SinkTaskCode<>(
                () -> new Outbox<>(record -> record, Serializers.string(), new Noting()),
                context,
                context.store().operatorState(),
                0,
                committed -> {},
                Optional.empty()),
        1,
        attempt);
  }

  @Test
  void whatWaitsIsDelivered() throws Exception {
    var url = GoldenOutboxTest.class.getResource("/golden/outbox-v1");
    Path golden = directory.resolve("golden");
    Directories.copy(Path.of(Objects.requireNonNull(url).toURI()), golden);

    Instances.restored(start(2), golden).close();

    String outbox = "test.1.operator.0.1 1 ";
    assertEquals(List.of(outbox + "one", outbox + "zwei", outbox + "трі"), taken);
  }
}
