package io.cairn.agent.threads;

import io.cairn.agent.Stacks;
import io.cairn.process.logging.LogFields;
import io.cairn.protocol.v1.CodeWarning;
import io.cairn.protocol.v1.JobView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks threads that are still running user code although their tasks have been cancelled. Java
 * cannot kill such a thread. Each of them ran one operator chain, and holds one slot until it ends
 * or the agent is restarted. Any thread may call this class, but only one may call {@link #look}.
 */
public final class StuckTasks {
  /** How long an attempt waits for its tasks to stop, before it abandons them. */
  public static final Duration STOP_WITHIN = Duration.ofSeconds(10);

  private static final long USUAL_TIMEOUT_MILLIS = 180_000;
  private static final Logger log = LoggerFactory.getLogger(StuckTasks.class);

  /**
   * The threads that one failover region has abandoned.
   *
   * @param timeoutMillis how long they may run after their cancellation, or 0 for no limit
   * @param whenOverdue is called at each look after that time
   * @param whenEnded frees what the threads have used
   */
  public record Abandoned(
      long jobId,
      long attempt,
      List<Thread> threads,
      long timeoutMillis,
      Runnable whenOverdue,
      Runnable whenEnded) {
    Stream<Thread> alive() {
      return threads.stream().filter(Thread::isAlive);
    }
  }

  /** A task that has exceeded its timeout. */
  public record Overdue(long jobId, long attempt, String why) {}

  /** When the threads were cancelled. */
  private final Map<Abandoned, Long> cancelledMillis = new ConcurrentHashMap<>();

  private final LongSupplier millis;
  private final boolean supervised;
  private long outageMillis = Long.MIN_VALUE;
  private volatile @Nullable Overdue overdue;

  /** Creates an instance with a monotonic clock. */
  public StuckTasks(LongSupplier millis, boolean supervised) {
    this.millis = millis;
    this.supervised = supervised;
  }

  /** Returns the job's cancellation timeout according to its last view. */
  public static long timeoutMillis(@Nullable JobView view) {
    return view != null && view.hasCancellationTimeoutMillis()
        ? view.getCancellationTimeoutMillis()
        : USUAL_TIMEOUT_MILLIS;
  }

  public void add(Abandoned left) {
    cancelledMillis.put(left, millis.getAsLong() - STOP_WITHIN.toMillis());
    for (Thread thread : left.threads) {
      log.atWarn()
          .addKeyValue(LogFields.JOB, left.jobId)
          .log(
              "job-{} attempt {}: user code has not ended within {} s, and keeps its slot until it"
                  + " does or this agent is restarted: {}",
              left.jobId,
              left.attempt,
              STOP_WITHIN.toSeconds(),
              Stacks.inFull(thread));
    }
  }

  /**
   * Checks the timeouts, and returns one warning for each job with such threads.
   *
   * @param outage whether the agent's disk or store fails. A task may be waiting for it, which is
   *     not the job's fault, so all timeouts begin again
   */
  public List<CodeWarning> look(boolean outage) {
    long now = millis.getAsLong();
    outageMillis = outage ? now : outageMillis;
    Map<Long, CodeWarning> warnings = new TreeMap<>();
    Overdue found = null;
    for (Map.Entry<Abandoned, Long> entry : List.copyOf(cancelledMillis.entrySet())) {
      Abandoned left = entry.getKey();
      Thread thread = left.alive().findFirst().orElse(null);
      if (thread == null) {
        cancelledMillis.remove(left);
        left.whenEnded.run();
        continue;
      }
      CodeWarning warning =
          warnings.computeIfAbsent(
              left.jobId, job -> warning(left, thread, now - entry.getValue()));
      if (left.timeoutMillis > 0
          && now - Math.max(entry.getValue(), outageMillis) >= left.timeoutMillis) {
        left.whenOverdue.run();
        if (supervised && found == null) {
          found =
              new Overdue(
                  left.jobId, left.attempt, warning.getWhy().lines().findFirst().orElseThrow());
        }
      }
    }
    overdue = found;
    return List.copyOf(warnings.values());
  }

  private CodeWarning warning(Abandoned left, Thread thread, long forMillis) {
    StackTraceElement[] stack = thread.getStackTrace();
    // The job's code may have renamed the thread after a record, so its name is only in the log.
    String why =
        "attempt %d of job-%d is stuck in %s%s"
            .formatted(left.attempt, left.jobId, Stacks.placeIn(stack), Stacks.lines(stack));
    return CodeWarning.newBuilder()
        .setKind(CodeWarning.Kind.KIND_TASK_NOT_STOPPED)
        .setJobId(left.jobId)
        .setForMillis(forMillis)
        .setWhy(why)
        .addAllPublicRanges(List.of(0, why.length()))
        .setExits(supervised && left.timeoutMillis > 0)
        .build();
  }

  /** Returns the task for which the agent should exit. There is none without a supervisor. */
  public Optional<Overdue> reasonToExit() {
    return Optional.ofNullable(overdue);
  }

  /** Returns how many slots these threads hold now. */
  public int count() {
    return (int) alive().count();
  }

  /** Returns the name and stack of one such thread, or an empty string if there is none. */
  public String example() {
    return alive()
        .findFirst()
        .map(thread -> thread.getName() + " " + Stacks.inShort(thread))
        .orElse("");
  }

  private Stream<Thread> alive() {
    return cancelledMillis.keySet().stream().flatMap(Abandoned::alive);
  }
}
