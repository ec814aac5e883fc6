package io.cairn.flink.adapter.operatorstate;

import io.cairn.flink.adapter.bytes.Rope;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.apache.flink.core.fs.FSDataInputStream;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.apache.flink.runtime.state.OperatorStateHandle.Mode;
import org.apache.flink.runtime.state.OperatorStateHandle.StateMetaInfo;
import org.apache.flink.runtime.state.OperatorStreamStateHandle;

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
  private final Rope bytes;

  private StateStream(SortedMap<String, StateMetaInfo> states, Rope bytes) {
    this.states = states;
    this.bytes = bytes;
  }

  /** Reads the stream of a handle that a snapshot has returned. */
  static StateStream of(OperatorStateHandle handle) throws IOException {
    Rope bytes;
    if (handle.getDelegateStateHandle() instanceof RopeHandle own) {
      bytes = own.bytes();
    } else {
      try (InputStream in = handle.openInputStream()) {
        bytes = Rope.of(in.readAllBytes());
      }
    }
    return new StateStream(new TreeMap<>(handle.getStateNameToPartitionOffsets()), bytes);
  }

  /** Returns a handle from which Flink restores all elements of this stream. */
  OperatorStateHandle toHandle() {
    return new OperatorStreamStateHandle(new TreeMap<>(states), new RopeHandle(bytes));
  }

  Rope bytes() {
    return bytes;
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
    // Adjacent elements form one run, which begins with the header.
    List<Rope> runs = new ArrayList<>();
    long runStart = 0;
    long runEnd = bounds[0];
    long length = bounds[0];
    SortedMap<String, StateMetaInfo> moved = new TreeMap<>();
    for (Map.Entry<String, StateMetaInfo> state : new TreeMap<>(wanted).entrySet()) {
      long[] offsets = state.getValue().getOffsets().clone();
      for (int i = 0; i < offsets.length; i++) {
        long start = offsets[i];
        int next = Math.min(Arrays.binarySearch(bounds, start) + 1, bounds.length - 1);
        if (start != runEnd) {
          runs.add(bytes.slice(runStart, runEnd));
          runStart = start;
        }
        runEnd = bounds[next];
        offsets[i] = length;
        length += runEnd - start;
      }
      moved.put(state.getKey(), new StateMetaInfo(offsets, state.getValue().getDistributionMode()));
    }
    runs.add(bytes.slice(runStart, runEnd));
    return new StateStream(moved, Rope.join(runs));
  }

  /** Returns the distinct offsets of all elements and the end of the stream, in ascending order. */
  private long[] bounds() {
    return LongStream.concat(
            states.values().stream().flatMapToLong(state -> Arrays.stream(state.getOffsets())),
            LongStream.of(bytes.length()))
        .sorted()
        .distinct()
        .toArray();
  }

  private static boolean isUnion(StateMetaInfo state) {
    return state.getDistributionMode() == Mode.UNION;
  }

  /** Returns the stored form, in which each state begins a new piece. */
  Rope encode() throws IOException {
    DataOutputSerializer out = new DataOutputSerializer(64);
    NavigableSet<Long> cuts = new TreeSet<>(List.of(bytes.length()));
    out.writeInt(states.size());
    for (Map.Entry<String, StateMetaInfo> state : states.entrySet()) {
      out.writeUTF(state.getKey());
      out.writeByte(MODES.indexOf(state.getValue().getDistributionMode()));
      out.writeInt(state.getValue().getOffsets().length);
      Arrays.stream(state.getValue().getOffsets()).min().ifPresent(cuts::add);
      for (long offset : state.getValue().getOffsets()) {
        out.writeInt(Math.toIntExact(offset));
      }
    }
    out.writeInt(Math.toIntExact(bytes.length()));
    List<Rope> pieces = new ArrayList<>(List.of(Rope.of(out.getCopyOfBuffer())));
    long from = 0;
    for (long cut : cuts) {
      pieces.add(bytes.slice(from, cut));
      from = cut;
    }
    return Rope.join(pieces);
  }

  /**
   * Reads the stream at the position of an input of this rope, and moves that position behind it.
   */
  static StateStream read(Rope all, FSDataInputStream input) throws IOException {
    DataInput in = new DataInputStream(input);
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
    int length = in.readInt();
    long start = input.getPos();
    input.seek(start + length);
    return new StateStream(states, all.slice(start, start + length));
  }
}
