package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class InFlightRecordTypeTest {
  private static final int SEEN = 1;

  @TempDir private Path directory;

  @Test
  void inFlightRecordsOfAnotherTypeAreNoReasonToTryAgain() throws Exception {
    JobDefinition job =
        JobDefinition.of(
            (graph, arguments) ->
                graph
                    .source(
                        "numbers",
                        1,
                        () -> new GeneratorSource<Long>(n -> n, 0, 1),
                        Serializers.longs())
                    .process("seen", 1, () -> (number, out) -> {}, Serializers.longs()),
            JobArguments.none());
    try (LoopbackAgents agents = new LoopbackAgents(directory, 1)) {
      TaskSnapshot before = holding("string", agents);
      try (LoopbackAgents.Running running = agents.deploy(job, 2, 1, Map.of(SEEN, before))) {
        running.runtimes().forEach(AttemptRuntime::start);
        TaskFailure failure = running.recorder().awaitFailure();
        assertEquals(SEEN, failure.task());
        assertTrue(failure.incurable(), failure.reason());
        assertTrue(failure.reason().contains("records of type 'string'"), failure.reason());
      }
    }
  }

  /** As {@link io.cairn.agent.task.exchange.InFlightRecords} writes them, without a record. */
  private TaskSnapshot holding(String schema, LoopbackAgents agents) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(1);
    out.writeInt(0);
    out.writeUTF("numbers");
    out.writeUTF(schema);
    try (KeyedStateStore store =
        KeyedStateStore.open(
            directory.resolve("old"), StateSettings.of(agents.resources(), 128, 0, 1))) {
      store
          .operatorState()
          .putList(
              OperatorStateNames.IN_FLIGHT,
              OperatorStateStore.Redistribution.UNION,
              List.of(bytes.toByteArray()));
      return new TaskSnapshot(1, store.snapshotLocal(directory.resolve("snapshot")), 0, 0, 0);
    }
  }
}
