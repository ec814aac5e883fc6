package io.cairn.flink.adapter.operatorstate;

import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.apache.flink.runtime.state.OperatorStateHandle.Mode;
import org.apache.flink.runtime.state.OperatorStateHandle.StateMetaInfo;
import org.apache.flink.runtime.state.OperatorStreamStateHandle;
import org.apache.flink.runtime.state.memory.ByteStreamStateHandle;

/**
 * One stream of operator state as Flink has written it, with the offsets of all its elements. The
 * stream begins with a header, which describes the states and their serializers. The elements
 * follow, and each can be read without the others, even if the stream is compressed. A stream can
 * therefore be cut down to some of its elements without deserializing any.
 */
final class StateStream {
  /** The position of a mode in this list is its stored code. */
  private static final List<Mode> MODES =
      List.of(Mode.SPLIT_DISTRIBUTE, Mode.UNION, Mode.BROADCAST);

  private final SortedMap<String, StateMetaInfo> states;
  private final byte[] bytes;

  private StateStream(SortedMap<String, StateMetaInfo> states, byte[] bytes) {
    this.states = states;
    this.bytes = bytes;
  }

  /** Reads the stream of a handle that a snapshot has returned. */
  static StateStream of(OperatorStateHandle handle) throws IOException {
    byte[] bytes = handle.getDelegateStateHandle().asBytesIfInMemory().orElse(null);
    if (bytes == null) {
      try (InputStream in = handle.openInputStream()) {
        bytes = in.readAllBytes();
      }
    }
    return new StateStream(new TreeMap<>(handle.getStateNameToPartitionOffsets()), bytes);
  }

  /** Returns a handle from which Flink restores all elements of this stream. */
  OperatorStateHandle toHandle() {
    // The name must be unique, because Flink treats streams with equal names as one stream.
    String name = UUID.randomUUID().toString();
    return new OperatorStreamStateHandle(
        new TreeMap<>(states), new ByteStreamStateHandle(name, bytes));
  }

  int size() {
    return bytes.length;
  }

  /** Returns the names of the states that have elements. */
  List<String> filledStates() {
    return states.entrySet().stream()
        .filter(state -> state.getValue().getOffsets().length > 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  boolean hasUnionState() {
    return states.values().stream().anyMatch(StateStream::isUnion);
  }

  /** Returns a stream with either the union states or all other states. */
  StateStream select(boolean union) {
    SortedMap<String, StateMetaInfo> wanted = new TreeMap<>(states);
    wanted.values().removeIf(state -> isUnion(state) != union);
    return wanted.size() == states.size() ? this : select(wanted);
  }

  /** Returns a stream without the states whose elements a rescale divides among the subtasks. */
  StateStream withoutSplitState() {
    SortedMap<String, StateMetaInfo> wanted = new TreeMap<>(states);
    wanted.values().removeIf(state -> state.getDistributionMode() == Mode.SPLIT_DISTRIBUTE);
    return wanted.size() == states.size() ? this : select(wanted);
  }

  /** Returns a stream with the header of this one, and with the elements at the given offsets. */
  StateStream select(Map<String, StateMetaInfo> wanted) {
    long[] bounds = bounds();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(bytes, 0, (int) bounds[0]);
    SortedMap<String, StateMetaInfo> moved = new TreeMap<>();
    for (Map.Entry<String, StateMetaInfo> state : new TreeMap<>(wanted).entrySet()) {
      long[] offsets = state.getValue().getOffsets().clone();
      for (int i = 0; i < offsets.length; i++) {
        int start = (int) offsets[i];
        int next = Math.min(Arrays.binarySearch(bounds, start) + 1, bounds.length - 1);
        offsets[i] = out.size();
        out.write(bytes, start, (int) bounds[next] - start);
      }
      moved.put(state.getKey(), new StateMetaInfo(offsets, state.getValue().getDistributionMode()));
    }
    return new StateStream(moved, out.toByteArray());
  }

  /** Returns the distinct offsets of all elements and the end of the stream, in ascending order. */
  private long[] bounds() {
    return LongStream.concat(
            states.values().stream().flatMapToLong(state -> Arrays.stream(state.getOffsets())),
            LongStream.of(bytes.length))
        .sorted()
        .distinct()
        .toArray();
  }

  private static boolean isUnion(StateMetaInfo state) {
    return state.getDistributionMode() == Mode.UNION;
  }

  void write(DataOutput out) throws IOException {
    out.writeInt(states.size());
    for (Map.Entry<String, StateMetaInfo> state : states.entrySet()) {
      out.writeUTF(state.getKey());
      out.writeByte(MODES.indexOf(state.getValue().getDistributionMode()));
      out.writeInt(state.getValue().getOffsets().length);
      for (long offset : state.getValue().getOffsets()) {
        out.writeInt(Math.toIntExact(offset));
      }
    }
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static StateStream read(DataInput in) throws IOException {
    SortedMap<String, StateMetaInfo> states = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      String name = in.readUTF();
      Mode mode = MODES.get(in.readByte());
      long[] offsets = new long[in.readInt()];
      for (int i = 0; i < offsets.length; i++) {
        offsets[i] = in.readInt();
      }
      states.put(name, new StateMetaInfo(offsets, mode));
    }
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return new StateStream(states, bytes);
  }
}
