package io.cairn.flink.adapter.task;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.apache.flink.api.common.operators.ProcessingTimeService.ProcessingTimeCallback;
import org.apache.flink.streaming.runtime.tasks.ProcessingTimeService;
import org.apache.flink.util.clock.Clock;

/**
 * Notices what needs a checkpoint in a subtask, and no counter of records shows. A sink may close a
 * file when a timer fires, and a source function emits on a thread of its own. This class is
 * thread-safe.
 */
final class Activity {
  /** Matches the callbacks that run for ever, and only emit watermarks or update metrics. */
  private static final Pattern ROUTINE =
      Pattern.compile(
          "org\\.apache\\.flink\\..*"
              + "(Watermark|SourceOperator|StreamSource|LatencyMark|KafkaWriter).*");

  private static final ClassValue<Boolean> IS_ROUTINE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> callback) {
          return ROUTINE.matcher(callback.getName()).matches();
        }
      };

  private final AtomicLong timers = new AtomicLong();
  private final Runnable wake;
  private volatile boolean watched;

  Activity(Runnable wake) {
    this.wake = wake;
  }

  /**
   * Returns how many other timers have fired. The next record of a source function wakes the task.
   */
  long firedTimers() {
    watched = true;
    return timers.get();
  }

  /** Notes that a source function has emitted something. */
  void emitted() {
    if (watched) {
      watched = false;
      wake.run();
    }
  }

  /** Returns a service that counts the timers of an operator. */
  ProcessingTimeService counting(ProcessingTimeService flinks) {
    return new ProcessingTimeService() {
      @Override
      public long getCurrentProcessingTime() {
        return flinks.getCurrentProcessingTime();
      }

      @Override
      public Clock getClock() {
        return flinks.getClock();
      }

      @Override
      public ScheduledFuture<?> registerTimer(long time, ProcessingTimeCallback callback) {
        return flinks.registerTimer(time, counted(callback));
      }

      @Override
      public ScheduledFuture<?> scheduleAtFixedRate(
          ProcessingTimeCallback callback, long first, long period) {
        return flinks.scheduleAtFixedRate(counted(callback), first, period);
      }

      @Override
      public ScheduledFuture<?> scheduleWithFixedDelay(
          ProcessingTimeCallback callback, long first, long delay) {
        return flinks.scheduleWithFixedDelay(counted(callback), first, delay);
      }

      @Override
      public CompletableFuture<Void> quiesce() {
        return flinks.quiesce();
      }
    };
  }

  private ProcessingTimeCallback counted(ProcessingTimeCallback callback) {
    return IS_ROUTINE.get(callback.getClass())
        ? callback
        : time -> {
          timers.incrementAndGet();
          callback.onProcessingTime(time);
        };
  }
}
