package io.cairn.flink.adapter.operatorstate;

import io.cairn.flink.adapter.bytes.Rope;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.runtime.checkpoint.StateObjectCollection;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.state.OperatorStateHandle;

/**
 * The operator state of all operators of one subtask, and its stored format. The messages that
 * redistribute operator state at the start of a job have the same format.
 *
 * <pre>
 * snapshots = version (1 byte: 1), count (4), snapshot...
 * snapshot  = subtask (4), parallelism (4), phase (1: running, finished, closed), count (4),
 *             part...
 * part      = operator id (16), raw (1), count (4), state..., length (4), Flink's stream
 * state     = name (modified UTF-8), mode (1: list, union, broadcast), count (4), offset (4)...
 * </pre>
 *
 * @param subtask the index of the subtask
 * @param parallelism the parallelism of its vertex when the snapshot was taken
 */
record SubtaskSnapshot(int subtask, int parallelism, Phase phase, List<Part> parts) {
  private static final int VERSION = 1;

  /** The position of a phase in this list is its stored code. */
  private static final List<Phase> PHASES = List.of(Phase.RUNNING, Phase.FINISHED, Phase.CLOSED);

  /** The largest size of the streams together, 1 GiB. Their offsets are stored in four bytes. */
  static final long MAX_BYTES = 1L << 30;

  /** How far a subtask is on the way to its end. The phases are in their order in time. */
  enum Phase {
    RUNNING,
    /** The operators have finished, but their state may hold transactions to commit. */
    FINISHED,
    /** The operators have committed everything and are closed. Flink's task would be gone. */
    CLOSED
  }

  /**
   * One stream of an operator.
   *
   * @param raw whether the operator has written the stream itself, instead of its state backend
   */
  record Part(OperatorID operator, boolean raw, StateStream stream) {
    Part with(StateStream other) {
      return new Part(operator, raw, other);
    }
  }

  /** Returns the operator state in a snapshot of Flink's operators, in a deterministic order. */
  static List<Part> partsOf(TaskStateSnapshot snapshot) throws IOException {
    List<Part> parts = new ArrayList<>();
    for (Map.Entry<OperatorID, OperatorSubtaskState> state : snapshot.getSubtaskStateMappings()) {
      for (OperatorStateHandle handle : state.getValue().getManagedOperatorState()) {
        parts.add(new Part(state.getKey(), false, StateStream.of(handle)));
      }
      for (OperatorStateHandle handle : state.getValue().getRawOperatorState()) {
        parts.add(new Part(state.getKey(), true, StateStream.of(handle)));
      }
    }
    parts.sort(Comparator.comparing(Part::operator));
    return parts;
  }

  SubtaskSnapshot with(List<Part> others) {
    return new SubtaskSnapshot(subtask, parallelism, phase, others);
  }

  /** Returns the names of an operator's states that have elements which a restore would give it. */
  List<String> filledStates(OperatorID operator) {
    return parts.stream()
        .filter(part -> phase != Phase.CLOSED && part.operator().equals(operator))
        .flatMap(part -> part.stream().filledStates().stream())
        .toList();
  }

  /** Returns the state from which Flink restores one operator. */
  OperatorSubtaskState stateOf(OperatorID operator) {
    return OperatorSubtaskState.builder()
        .setManagedOperatorState(handlesOf(operator, false))
        .setRawOperatorState(handlesOf(operator, true))
        .build();
  }

  private StateObjectCollection<OperatorStateHandle> handlesOf(OperatorID operator, boolean raw) {
    StateObjectCollection<OperatorStateHandle> handles = new StateObjectCollection<>();
    for (Part part : parts) {
      if (part.operator().equals(operator) && part.raw() == raw) {
        handles.add(part.stream().toHandle());
      }
    }
    return handles;
  }

  static Rope encode(List<SubtaskSnapshot> snapshots) throws IOException {
    checkSize(snapshots);
    List<Rope> pieces = new ArrayList<>();
    DataOutputSerializer out = new DataOutputSerializer(64);
    out.writeByte(VERSION);
    out.writeInt(snapshots.size());
    for (SubtaskSnapshot snapshot : snapshots) {
      out.writeInt(snapshot.subtask);
      out.writeInt(snapshot.parallelism);
      out.writeByte(PHASES.indexOf(snapshot.phase));
      out.writeInt(snapshot.parts.size());
      for (Part part : snapshot.parts) {
        out.writeLong(part.operator().getLowerPart());
        out.writeLong(part.operator().getUpperPart());
        out.writeBoolean(part.raw());
        pieces.add(Rope.of(out.getCopyOfBuffer()));
        out.clear();
        pieces.add(part.stream().encode());
      }
    }
    pieces.add(Rope.of(out.getCopyOfBuffer()));
    return Rope.join(pieces);
  }

  private static void checkSize(List<SubtaskSnapshot> snapshots) throws IOException {
    long size =
        snapshots.stream()
            .flatMap(snapshot -> snapshot.parts.stream())
            .mapToLong(part -> part.stream().bytes().length())
            .sum();
    if (size > MAX_BYTES) {
      throw new IOException(
          ("the operator state of one subtask has %d MiB, but at most %d MiB are "
                  + "supported: raise the parallelism, or use keyed state")
              .formatted(size >> 20, MAX_BYTES >> 20));
    }
  }

  static List<SubtaskSnapshot> decode(Rope bytes) throws IOException {
    FSDataInputStream input = bytes.open();
    DataInputStream in = new DataInputStream(input);
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new IOException(
          ("the operator state has the format %d, which this release of Cairn cannot read:"
                  + " use the release that wrote it")
              .formatted(version));
    }
    List<SubtaskSnapshot> snapshots = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      int subtask = in.readInt();
      int parallelism = in.readInt();
      Phase phase = PHASES.get(in.readByte());
      List<Part> parts = new ArrayList<>();
      for (int partsLeft = in.readInt(); partsLeft > 0; partsLeft--) {
        OperatorID operator = new OperatorID(in.readLong(), in.readLong());
        parts.add(new Part(operator, in.readBoolean(), StateStream.read(bytes, input)));
      }
      snapshots.add(new SubtaskSnapshot(subtask, parallelism, phase, parts));
    }
    return snapshots;
  }
}
