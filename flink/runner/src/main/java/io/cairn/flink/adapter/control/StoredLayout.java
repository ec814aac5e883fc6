package io.cairn.flink.adapter.control;

import io.cairn.api.Serializers;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.operatorstate.SnapshotSlot;
import io.cairn.flink.adapter.plan.Fields;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import java.io.DataInput;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * Describes the operators that have written a checkpoint. The check before an upgrade reads it,
 * because that check sees only small operator state, and the {@link ControlState} may be large.
 *
 * @param control the control task's state, in which the state of each coordinator is empty
 * @param descriptions Flink's description of each operator, as far as it is known
 */
record StoredLayout(ControlState control, Map<OperatorID, String> descriptions) {
  static final String STATE = "flink-layout";

  private static final int INITIAL_BUFFER_BYTES = 4096;

  static StoredLayout of(ControlState state, Plan plan) {
    Map<OperatorID, byte[]> coordinators = new LinkedHashMap<>();
    state.coordinators().keySet().forEach(operator -> coordinators.put(operator, new byte[0]));
    Map<OperatorID, String> descriptions = new LinkedHashMap<>();
    for (Vertex vertex : plan.vertices()) {
      vertex.operators().forEach(one -> descriptions.put(one.id(), plan.description(one)));
    }
    return new StoredLayout(
        new ControlState(0, 0, state.origin(), state.chains(), coordinators), descriptions);
  }

  byte[] encode() throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(INITIAL_BUFFER_BYTES);
    Fields.writeBytes(out, control.encode());
    Fields.writeMap(out, descriptions, Fields::writeOperatorId, Fields::writeText);
    return out.getCopyOfBuffer();
  }

  static StoredLayout decode(byte[] bytes) throws IOException {
    DataInput in = new DataInputDeserializer(bytes);
    return new StoredLayout(
        ControlState.decode(Fields.readBytes(in)),
        Fields.readMap(in, Fields::readOperatorId, Fields::readText));
  }

  /** Reads the outline of the control task. Release 0.4.0 has stored no layout. */
  static Optional<StoredLayout> read(StoredJob.Task task) throws IOException {
    List<byte[]> layout = task.operatorState(STATE, Serializers.bytes());
    Optional<byte[]> small = SnapshotSlot.readSmall(task).filter(bytes -> bytes.length > 0);
    StoredLayout stored = layout.isEmpty() ? null : decode(layout.get(0));
    if (small.isEmpty()) {
      return Optional.ofNullable(stored);
    }
    // After a rollback to a version from 0.4.0, the stored layout may be that of other operators.
    return Optional.of(
        new StoredLayout(
            ControlState.decode(small.get()), stored == null ? Map.of() : stored.descriptions()));
  }
}
