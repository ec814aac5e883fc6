package io.cairn.api.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.DeadLetter;
import io.cairn.api.Job;
import io.cairn.api.Serializers;
import io.cairn.api.files.FileSource;
import io.cairn.local.LocalJob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runtime connects a source and an outbox to the same dead-letter sink. */
@Tag("slow")
class RefusedInAJobTest {
  private final MemoryStore.Place store = new MemoryStore.Place(1, 0);
  private final MemoryStore.Place letters = new MemoryStore.Place(2, 0);

  private static String line(DeadLetter letter) {
    return letter.kind() + " in " + letter.operator() + ": " + letter.text();
  }

  @Test
  void brokenAndRefusedRecordsOfTheFinalCheckpointReachOneSink(@TempDir Path directory)
      throws Exception {
    byte[] text = {'o', 'n', 'e', '\n', (byte) 0xff, '\n', 'b', 'a', 'd', '\n', 't', 'w', 'o'};
    Path input = Files.write(directory.resolve("in.txt"), text);
    Job job =
        (builder, arguments) ->
            builder
                .deadLetters(
                    "letters",
                    () ->
                        new Outbox<DeadLetter, String>(
                            RefusedInAJobTest::line,
                            Serializers.string(),
                            new MemoryStore(letters)))
                .source("lines", FileSource.lines(input.toUri()))
                .sink(
                    "out",
                    () ->
                        new Outbox<String, String>(
                            line -> line, Serializers.string(), new MemoryStore(store)));

    LocalJob.run(job, Map.of(), Duration.ofHours(1));

    assertEquals(List.of("one", "two"), store.visible());
    assertEquals(
        List.of("BROKEN in lines: ", "REFUSED in out: bad"),
        letters.visible().stream().sorted().toList());
  }
}
