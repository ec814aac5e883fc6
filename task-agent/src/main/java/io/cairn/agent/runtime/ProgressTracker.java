package io.cairn.agent.runtime;

import io.cairn.agent.runtime.TaskActivity.Doing;
import java.util.ArrayList;
import java.util.List;

/**
 * Sees whether the tasks of one thread get on, by looking at what they have done now and then. Not
 * thread-safe: whoever looks is always the same.
 */
final class ProgressTracker {
  private long records = -1;
  private long sinceNanos;
  private long busyThen;
  private long blockedThen;
  private long idleThen;
  private long longest;

  /**
   * Looks.
   *
   * @param loads of the tasks, in the order of the records; at least one
   * @param inside which of them works now, or was the last to
   */
  List<TaskActivity> look(List<TaskLoad> loads, int inside, long nowNanos) {
    long moved = 0;
    long busy = 0;
    for (TaskLoad load : loads) {
      moved += load.read() + load.emitted();
      busy += load.busyNanos();
    }
    // All of them wait for a receiver at the same time; the rest of it is theirs together.
    long blocked = loads.get(0).backPressuredNanos();
    long idle = loads.get(0).busyNanos() + loads.get(0).idleNanos() - busy;
    Doing did = did(busy - busyThen, blocked - blockedThen, idle - idleThen);
    if (moved != records) {
      if (records >= 0 && did == Doing.WORKING) {
        longest = Math.max(longest, nowNanos - sinceNanos);
      }
      records = moved;
      sinceNanos = nowNanos;
      busyThen = busy;
      blockedThen = blocked;
      idleThen = idle;
    }
    List<TaskActivity> seen = new ArrayList<>();
    for (int i = 0; i < loads.size(); i++) {
      Doing own = did == Doing.WORKING && i != inside ? Doing.IDLE : did;
      seen.add(
          new TaskActivity(loads.get(i), nowNanos - sinceNanos, own, longest, TaskHealth.NONE));
    }
    return seen;
  }

  private static Doing did(long busy, long blocked, long idle) {
    if (busy > blocked && busy > idle) {
      return Doing.WORKING;
    }
    return blocked > idle ? Doing.BLOCKED : Doing.IDLE;
  }
}
