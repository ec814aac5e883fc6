package io.cairn.flink.savepoint;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.core.memory.DataInputViewStreamWrapper;
import org.apache.flink.runtime.checkpoint.Checkpoints;
import org.apache.flink.runtime.checkpoint.OperatorState;
import org.apache.flink.runtime.checkpoint.metadata.CheckpointMetadata;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.KeyGroupsStateHandle;
import org.apache.flink.runtime.state.KeyedBackendSerializationProxy;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Looks into Flink's savepoints with Flink's own reader. */
final class Savepoints {
  private static final ClassLoader LOADER = Savepoints.class.getClassLoader();

  private Savepoints() {}

  static CheckpointMetadata metadata(Path savepoint) throws IOException {
    try (var in = new DataInputStream(Files.newInputStream(savepoint.resolve("_metadata")))) {
      return Checkpoints.loadCheckpointMetadata(in, LOADER, savepoint.toString());
    }
  }

  /** Returns the id that Flink derives from a uid. */
  static OperatorID idOf(String uid) {
    StreamExecutionEnvironment flink = new StreamExecutionEnvironment();
    flink.fromSequence(1, 1).uid(uid).print();
    JobVertex only = flink.getStreamGraph().getJobGraph().getVerticesAsArray()[0];
    return OperatorID.fromJobVertexID(only.getID());
  }

  static OperatorState operator(Path savepoint, String uid) throws IOException {
    return metadata(savepoint).getOperatorStates().stream()
        .filter(state -> state.getOperatorID().equals(idOf(uid)))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the keyed state of an operator's first subtask. */
  static KeyGroupsStateHandle keyedState(Path savepoint, String uid) throws IOException {
    return (KeyGroupsStateHandle)
        operator(savepoint, uid).getState(0).getManagedKeyedState().iterator().next();
  }

  static boolean isCompressed(Path savepoint, String uid) throws IOException {
    try (InputStream in = keyedState(savepoint, uid).openInputStream()) {
      KeyedBackendSerializationProxy<?> header = new KeyedBackendSerializationProxy<>(LOADER);
      header.read(new DataInputViewStreamWrapper(in));
      return header.isUsingKeyGroupCompression();
    }
  }
}
