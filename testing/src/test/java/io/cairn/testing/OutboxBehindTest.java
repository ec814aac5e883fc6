package io.cairn.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.agent.task.SinkTaskCode;
import io.cairn.api.Serializers;
import io.cairn.api.outbox.Outbox;
import io.cairn.api.outbox.OutboxStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkpoints complete while the store of an outbox is slow, or away. */
class OutboxBehindTest {
  private static final int COMPLETE = 100;

  @TempDir Path directory;
  private final List<List<String>> transactions = new ArrayList<>();
  private final DeferredSinkCalls sinkCalls = new DeferredSinkCalls(new Random(1));

  /** Notes each transaction. */
  private final class Noting implements OutboxStore<String> {
    @Override
    public OptionalLong takeOver(String outbox) {
      return OptionalLong.of(0);
    }

    @Override
    public void write(String outbox, long batch, Iterable<String> records) {
      List<String> taken = new ArrayList<>();
      records.forEach(taken::add);
      transactions.add(taken);
    }

    @Override
    public void close() {}
  }

  private Instances<SinkTaskCode<String>> open() throws Exception {
    return Instances.fresh(
        new Instances.Start<SinkTaskCode<String>>(
            directory.resolve("state"),
            context ->
                new SinkTaskCode<>(
                    () -> new Outbox<>(record -> record, Serializers.string(), new Noting()),
                    context,
                    context.store().operatorState(),
                    0,
                    committed -> {},
                    Optional.of(new SinkTaskCode.Spooling(directory.resolve("spool"), sinkCalls))),
            1,
            1));
  }

  @Test
  void allThatIsCompleteGoesInOneTransactionAndNothingElse() throws Exception {
    Instances<SinkTaskCode<String>> instances = open();
    try {
      SinkTaskCode<String> sink = instances.codes().get(0);
      for (int checkpoint = 1; checkpoint <= COMPLETE; checkpoint++) {
        sink.record("row " + checkpoint);
        sink.prepare(checkpoint);
        sink.completed(checkpoint);
      }
      sink.record("of a checkpoint that may yet be aborted");
      sink.prepare(COMPLETE + 1);

      sinkCalls.makeAll();
    } finally {
      instances.close();
    }

    List<String> rows = IntStream.rangeClosed(1, COMPLETE).mapToObj(i -> "row " + i).toList();
    assertEquals(List.of(rows), transactions);
  }
}
