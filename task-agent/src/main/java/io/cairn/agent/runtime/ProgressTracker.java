package io.cairn.agent.runtime;

import io.cairn.agent.runtime.TaskActivity.Doing;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds out whether the tasks of one operator chain make progress, by sampling their counters
 * regularly. This class is not thread-safe. The same thread must take all samples.
 */
final class ProgressTracker {
  private long records = -1;
  private long sinceNanos;
  private long busyAtLastRecord;
  private long callsAtLastRecord;
  private long blockedAtLastRecord;
  private long idleAtLastRecord;
  private long longest;

  /**
   * Takes a sample, and returns the activity of each task.
   *
   * @param loads the counters of the chain's tasks, in the order of the chain; at least one
   * @param inside the position in the chain of the task that is running now or ran last
   */
  List<TaskActivity> look(List<TaskLoad> loads, int inside, long nowNanos) {
    long moved = 0;
    long busy = 0;
    for (TaskLoad load : loads) {
      moved += load.read() + load.emitted();
      busy += load.busyNanos();
    }
    // Backpressure blocks all tasks of the chain at once, so the first task's value holds for the
    // chain. To get the chain's idle time, take the time without backpressure and subtract the busy
    // times of all its tasks.
    long blocked = loads.get(0).backPressuredNanos();
    long idle = loads.get(0).busyNanos() + loads.get(0).idleNanos() - busy;
    // Only the first task can make asynchronous calls.
    long calls = loads.get(0).callNanos();
    Doing activity =
        dominant(
            busy - busyAtLastRecord,
            calls - callsAtLastRecord,
            blocked - blockedAtLastRecord,
            idle - idleAtLastRecord);
    if (moved != records) {
      if (records >= 0 && activity == Doing.WORKING) {
        longest = Math.max(longest, nowNanos - sinceNanos);
      }
      records = moved;
      sinceNanos = nowNanos;
      busyAtLastRecord = busy;
      callsAtLastRecord = calls;
      blockedAtLastRecord = blocked;
      idleAtLastRecord = idle;
    }
    List<TaskActivity> seen = new ArrayList<>();
    for (int i = 0; i < loads.size(); i++) {
      boolean other =
          (activity == Doing.WORKING && i != inside) || (activity == Doing.CALLING && i != 0);
      Doing own = other ? Doing.IDLE : activity;
      seen.add(
          new TaskActivity(loads.get(i), nowNanos - sinceNanos, own, longest, TaskHealth.NONE));
    }
    return seen;
  }

  /** Returns what has taken the most time. */
  private static Doing dominant(long busy, long calls, long blocked, long idle) {
    if (busy > blocked && busy > idle) {
      return calls > busy - calls ? Doing.CALLING : Doing.WORKING;
    }
    return blocked > idle ? Doing.BLOCKED : Doing.IDLE;
  }
}
