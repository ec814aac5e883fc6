package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.operatorstate.MovedOperatorState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.apache.flink.util.FlinkException;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operator state of the subtasks of one vertex that restart while the control task keeps
 * running. A subtask has its own snapshot, but also needs the union state of all the others. So
 * each subtask sends its offer with every snapshot, and this class keeps the offers of the
 * checkpoints that may still be restored. Only the control task's thread may use it.
 */
final class Rejoins {
  private final int parallelism;

  /** The shares with which the vertex has started, until a checkpoint has replaced that state. */
  private @Nullable List<Rope> firstShares;

  private boolean started;
  private final NavigableMap<Long, Map<Integer, Rope>> offers = new TreeMap<>();
  private long newestCompleted;

  /** The subtasks that have restarted and have no share yet. */
  private final BitSet absent = new BitSet();

  /** The checkpoint that each of them has restored, once it has said so. */
  private final Map<Integer, Long> waiting = new TreeMap<>();

  /** The state with which a subtask opens again, and Cairn's id of its checkpoint or 0. */
  record Share(int subtask, long checkpointId, Rope bytes) {}

  Rejoins(int parallelism) {
    this.parallelism = parallelism;
  }

  void started(List<Rope> shares) {
    firstShares = shares;
    started = true;
  }

  /** Returns whether the vertex has had its shares, so that a further offer is from a restart. */
  boolean hasStarted() {
    return started;
  }

  void snapshotTaken(int subtask, long checkpointId, Rope offer) {
    if (checkpointId >= newestCompleted) {
      offers.computeIfAbsent(checkpointId, any -> new TreeMap<>()).put(subtask, offer);
    }
  }

  /** Forgets what only older checkpoints need. */
  void completed(long checkpointId) {
    newestCompleted = Math.max(newestCompleted, checkpointId);
    offers.headMap(newestCompleted).clear();
    firstShares = null;
  }

  /** Forgets the checkpoints after the newest completed one, unless they are among the given. */
  void retain(LongPredicate running) {
    offers.tailMap(newestCompleted, false).keySet().removeIf(id -> !running.test(id));
  }

  void replaced(int subtask) {
    absent.set(subtask, started);
    waiting.remove(subtask);
  }

  /** Notes that a subtask has restored a checkpoint of this attempt, or with 0 the first state. */
  void restored(int subtask, long checkpointId) {
    waiting.put(subtask, checkpointId);
  }

  /**
   * Returns the shares that have become known.
   *
   * @throws FlinkException if one will never be known. The whole job then restarts.
   */
  List<Share> due() throws IOException, FlinkException {
    List<Share> found = new ArrayList<>();
    for (Map.Entry<Integer, Long> one : waiting.entrySet()) {
      List<Rope> shares = sharesOf(one.getValue());
      if (!shares.isEmpty()) {
        found.add(new Share(one.getKey(), one.getValue(), shares.get(one.getKey())));
      }
    }
    for (Share share : found) {
      waiting.remove(share.subtask());
      absent.clear(share.subtask());
    }
    return found;
  }

  private List<Rope> sharesOf(long checkpointId) throws IOException, FlinkException {
    if (checkpointId == 0 && firstShares != null) {
      return firstShares;
    }
    Map<Integer, Rope> all = offers.getOrDefault(checkpointId, new TreeMap<>());
    // A subtask's offer follows the events that the checkpoint counts as received.
    if (!absent.stream().allMatch(all::containsKey)) {
      throw new FlinkException(
          "a subtask was lost before its coordinators had heard of its last snapshot,"
              + " so all tasks restart");
    }
    return all.size() < parallelism
        ? List.of()
        : MovedOperatorState.shares(List.copyOf(all.values()));
  }
}
