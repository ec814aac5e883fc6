package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.operatorstate.MovedOperatorState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Records what the subtasks of one vertex have reported to the control task in this attempt. The
 * control task stands in for Flink's JobManager.
 */
final class Subtasks {
  private final int parallelism;
  private final Supplier<Path> scratch;
  private final List<Message.Decoder> decoders = new ArrayList<>();
  private final SortedMap<Integer, Rope> offers = new TreeMap<>();
  private final BitSet ready = new BitSet();
  private final BitSet going = new BitSet();
  private final BitSet ended = new BitSet();
  private final BitSet closed = new BitSet();

  /** The newest checkpoint for which each subtask has taken its snapshot. */
  private final long[] snapshots;

  /** The newest checkpoint after which each subtask has had nothing left to do, or -1. */
  private final long[] finished;

  Subtasks(int parallelism, Supplier<Path> scratch) {
    this.scratch = scratch;
    this.parallelism = parallelism;
    snapshots = new long[parallelism];
    finished = new long[parallelism];
    Arrays.fill(finished, -1);
    for (int subtask = 0; subtask < parallelism; subtask++) {
      decoders.add(new Message.Decoder(scratch));
    }
  }

  /** Takes one piece of a subtask's message. Returns the whole message after the last piece. */
  Optional<Message> decode(int subtask, byte[] piece) {
    return decoders.get(subtask).add(piece, 0, piece.length);
  }

  /**
   * Takes the restored operator state that a subtask has sent for redistribution. Once all subtasks
   * have sent theirs, returns the state that is assigned to each subtask.
   */
  Optional<List<Rope>> offered(int subtask, Rope state) throws IOException {
    offers.put(subtask, state);
    if (offers.size() < parallelism) {
      return Optional.empty();
    }
    List<Rope> all = List.copyOf(offers.values());
    offers.clear();
    return Optional.of(MovedOperatorState.shares(all));
  }

  void ready(int subtask) {
    ready.set(subtask);
  }

  /** Returns whether a subtask has yet to be told that it may read, and notes that it is told. */
  boolean goes(int subtask) {
    boolean first = !going.get(subtask);
    going.set(subtask);
    return first;
  }

  /** Forgets what a subtask has reported, because it restarts. */
  void replaced(int subtask) {
    decoders.set(subtask, new Message.Decoder(scratch));
    offers.remove(subtask);
    List.of(ready, going, ended, closed).forEach(set -> set.clear(subtask));
    finished[subtask] = -1;
  }

  void ended(int subtask) {
    ended.set(subtask);
  }

  void snapshotTaken(int subtask, long checkpointId) {
    snapshots[subtask] = checkpointId;
  }

  void closed(int subtask) {
    closed.set(subtask);
  }

  void finished(int subtask, long checkpointId) {
    finished[subtask] = checkpointId;
  }

  boolean hasEnded(int subtask) {
    return ended.get(subtask);
  }

  boolean allReady() {
    return ready.cardinality() == parallelism;
  }

  boolean allEnded() {
    return ended.cardinality() == parallelism;
  }

  boolean allHaveTaken(long checkpointId) {
    return Arrays.stream(snapshots).allMatch(newest -> newest >= checkpointId);
  }

  boolean allClosed() {
    return closed.cardinality() == parallelism;
  }

  boolean allFinished(long checkpointId) {
    return Arrays.stream(finished).allMatch(newest -> newest >= checkpointId);
  }
}
