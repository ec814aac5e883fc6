package io.cairn.agent.session;

import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Begins the <i>reserved</i> checkpoints of all jobs on time. A view lists such a checkpoint with a
 * delay. When that has passed, the agent gets the same view again without the delay, so no message
 * and no log entry precede the barrier. Only the session's thread may use this class.
 */
final class ReservedStarts {
  private final ScheduledExecutorService thread;
  private final LongSupplier nanoClock;
  private final Consumer<JobView> agent;
  private final Map<Long, Reserved> jobs = new HashMap<>();

  private static final class Reserved {
    final long id;
    final long listedNanos;
    @Nullable Future<?> timer;

    Reserved(long id, long listedNanos) {
      this.id = id;
      this.listedNanos = listedNanos;
    }

    void stopTimer() {
      if (timer != null) {
        timer.cancel(false);
      }
    }
  }

  ReservedStarts(ScheduledExecutorService thread, LongSupplier nanoClock, Consumer<JobView> agent) {
    this.thread = thread;
    this.nanoClock = nanoClock;
    this.agent = agent;
  }

  /** Stops the timers, whose views are of an older term. The new leader sends each view again. */
  void sessionBegan() {
    jobs.values().forEach(Reserved::stopTimer);
  }

  /** Passes a view on. The reserved checkpoint is the last one in it. */
  void view(JobView view) {
    Reserved known = jobs.remove(view.getJobId());
    if (known != null) {
      known.stopTimer();
    }
    int last = view.getRunningCount() - 1;
    if (last < 0 || !view.getRunning(last).hasBeginAfterMillis()) {
      agent.accept(view);
      return;
    }
    RunningCheckpoint next = view.getRunning(last);
    long now = nanoClock.getAsLong();
    Reserved reserved =
        known != null && known.id == next.getCheckpointId()
            ? known
            : new Reserved(next.getCheckpointId(), now);
    jobs.put(view.getJobId(), reserved);
    JobView begun =
        view.toBuilder().setRunning(last, next.toBuilder().clearBeginAfterMillis()).build();
    long leftNanos =
        TimeUnit.MILLISECONDS.toNanos(next.getBeginAfterMillis()) - (now - reserved.listedNanos);
    if (leftNanos > 0) {
      reserved.timer = thread.schedule(() -> agent.accept(begun), leftNanos, TimeUnit.NANOSECONDS);
    }
    agent.accept(leftNanos > 0 ? view : begun);
  }
}
