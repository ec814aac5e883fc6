package io.cairn.agent.task;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.api.ParameterStore.Generation;
import io.cairn.api.generator.Generator;
import io.cairn.storage.entries.ParameterEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The bytes of the entries that the runtime keeps in a task's operator state. */
class RuntimeEntriesGoldenTest {
  record Payment(String account, long cents) {}

  private static byte[] golden(String name) throws IOException {
    return HexFormat.of()
        .parseHex(Files.readString(Path.of("src/test/resources/golden", name)).strip());
  }

  @Test
  void parametersOfVersion1AreReadAndWritten() throws IOException {
    List<Generation> generations =
        List.of(
            new Generation(0, Map.of("TTL", "7 days"), 4_000, 8_000),
            new Generation(1, Map.of("TTL", "30 days"), Long.MAX_VALUE, Long.MAX_VALUE));
    var entry =
        new ParameterEntry(
            64, 127, 1_000, 5_000, 9_000, new TreeMap<>(Map.of("seen", generations)));

    assertEquals(entry, ParameterEntry.of(golden("parameters-v1.hex")));
    assertArrayEquals(golden("parameters-v1.hex"), entry.bytes());
  }

  /** Other bytes would make every job fail at its first restart on a newer release. */
  @Test
  void theFingerprintOfAKeyFunctionIsThatOfVersion1() throws IOException {
    Job payments =
        (job, arguments) ->
            job.source("numbers", Generator.numbers())
                .map(number -> new Payment("a", number), Payment.class)
                .keyBy(Payment::account, String.class)
                .mapWithState(
                    "sum", Long.class, (payment, state) -> payment.account(), String.class);
    JobPlan plan = JobDefinition.of(payments, JobArguments.of(Map.of())).plan();

    assertEquals(
        HexFormat.of().formatHex(golden("key-fingerprints-v1.hex")),
        HexFormat.of().formatHex(KeyFingerprints.of(plan.edges().get(0)).orElseThrow()));
  }
}
