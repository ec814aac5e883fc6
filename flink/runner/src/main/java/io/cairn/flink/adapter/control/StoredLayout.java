package io.cairn.flink.adapter.control;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.Serializers;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.operatorstate.SnapshotSlot;
import io.cairn.flink.adapter.plan.Fields;
import io.cairn.flink.adapter.plan.Meanings;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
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
 * @param meanings the {@link Meanings} of the operators, which runners before 0.8.0 do not store
 */
record StoredLayout(
    ControlState control, Map<OperatorID, String> descriptions, Map<OperatorID, String> meanings) {

  /** The setting with which a user keeps state whose meaning seems to have changed. */
  static final String ALLOW = "cairn.allow-changed-state";

  static final String STATE = "flink-layout";

  private static final int INITIAL_BUFFER_BYTES = 4096;

  static StoredLayout of(ControlState state, Plan plan) {
    Map<OperatorID, byte[]> coordinators = new LinkedHashMap<>();
    state.coordinators().keySet().forEach(operator -> coordinators.put(operator, new byte[0]));
    Map<OperatorID, String> descriptions = new LinkedHashMap<>();
    Map<OperatorID, String> meanings = new LinkedHashMap<>();
    for (Vertex vertex : plan.vertices()) {
      vertex.operators().stream()
          .filter(one -> !plan.meaning(one).isEmpty())
          .forEach(one -> meanings.put(one.id(), plan.meaning(one)));
      vertex.operators().forEach(one -> descriptions.put(one.id(), plan.description(one)));
    }
    return new StoredLayout(
        new ControlState(0, 0, state.origin(), state.chains(), coordinators),
        descriptions,
        meanings);
  }

  /**
   * Refuses an operator that would read the keyed state of an old one with another meaning.
   *
   * @throws JobDefinitionException unless the user has accepted that
   */
  void requireSameMeaning(Plan plan, StateClaims claims, StateClaims.Claim claim) {
    OperatorID old = claim.old().id();
    String before =
        meanings.getOrDefault(old, Meanings.ofDescription(descriptions.getOrDefault(old, "")));
    Optional<String> difference = Meanings.difference(before, plan.meaning(claim.now()));
    if (difference.isPresent()
        && !Boolean.parseBoolean(plan.jobConfiguration().getString(ALLOW, "false"))) {
      throw new JobDefinitionException(
          ("%s would read its state with another meaning: %s; begin without that state with"
                  + " --drop-state %s/%s, or keep it with Flink's setting %s=true")
              .formatted(
                  claims.describe(old),
                  difference.get(),
                  Plan.CONTROL_ID,
                  old.toHexString(),
                  ALLOW));
    }
  }

  byte[] encode() throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(INITIAL_BUFFER_BYTES);
    Fields.writeBytes(out, control.encode());
    Fields.writeMap(out, descriptions, Fields::writeOperatorId, Fields::writeText);
    Fields.writeMap(out, meanings, Fields::writeOperatorId, Fields::writeText);
    return out.getCopyOfBuffer();
  }

  static StoredLayout decode(byte[] bytes) throws IOException {
    DataInputDeserializer in = new DataInputDeserializer(bytes);
    return new StoredLayout(
        ControlState.decode(Fields.readBytes(in)),
        Fields.readMap(in, Fields::readOperatorId, Fields::readText),
        in.available() == 0
            ? Map.of()
            : Fields.readMap(in, Fields::readOperatorId, Fields::readText));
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
            ControlState.decode(small.get()),
            stored == null ? Map.of() : stored.descriptions(),
            stored == null ? Map.of() : stored.meanings()));
  }
}
