package io.cairn.agent.hosting;

import io.cairn.agent.OwnedResources;
import io.cairn.agent.runtime.SinkGates;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.process.threads.Repeated;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.UnfencedAttempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the attempts on this agent from writing beside their successors, if their sinks have no
 * fencing.
 *
 * <p>While the agent has a leader, it reports the attempts that may still write, and the leader
 * starts no successor. Without a leader, the agent cannot know whether a successor runs, so it
 * pauses those sinks after a while. A leader that has lost the agent waits for that time. This
 * class is thread-safe.
 */
public final class UnfencedAttempts {
  private static final Logger log = LoggerFactory.getLogger(UnfencedAttempts.class);

  private static final long LOOK_MILLIS = 250;

  private final Duration pauseAfter;
  private final LongSupplier nanos;
  private final List<Entry> entries = new ArrayList<>();
  private final AtomicBoolean news = new AtomicBoolean();
  private long answeredNanos;
  private boolean paused;

  /** The tasks of one failover region. */
  private static final class Entry {
    private final UnfencedAttempt attempt;
    private final SinkGates gates;
    private final BooleanSupplier isValid;

    /** The last time at which the tasks were seen not to be stopped. */
    private long runningNanos;

    Entry(UnfencedAttempt attempt, SinkGates gates, BooleanSupplier isValid, long nowNanos) {
      this.attempt = attempt;
      this.gates = gates;
      this.isValid = isValid;
      this.runningNanos = nowNanos;
    }
  }

  /**
   * Creates an instance without attempts.
   *
   * @param pauseAfter how long the leader may be silent, or zero if sinks are never paused
   * @param nanos a monotonic clock
   */
  UnfencedAttempts(Duration pauseAfter, LongSupplier nanos) {
    this.pauseAfter = pauseAfter;
    this.nanos = nanos;
    this.answeredNanos = nanos.getAsLong();
  }

  /** Creates an instance with a thread of its own, so that no other work can delay a pause. */
  public static UnfencedAttempts start(Duration pauseAfter, OwnedResources resources) {
    UnfencedAttempts made = new UnfencedAttempts(pauseAfter, System::nanoTime);
    var unused =
        resources.own(
            new Repeated("watch the sinks without fencing", made::look)
                .start("sink-watch", LOOK_MILLIS, LOOK_MILLIS));
    return made;
  }

  /**
   * Adds the tasks of a failover region, before they start.
   *
   * @param isValid returns false as soon as the agent knows that the tasks must stop
   */
  synchronized void add(Deploy deploy, int region, SinkGates gates, BooleanSupplier isValid) {
    UnfencedAttempt attempt =
        UnfencedAttempt.newBuilder()
            .setJobId(deploy.getJobId())
            .setJobName(deploy.getSpec().getName())
            .setAttempt(deploy.getAttempt())
            .setPart(region)
            .setPauseAfterMillis(pauseAfter.toMillis())
            .build();
    entries.add(new Entry(attempt, gates, isValid, nanos.getAsLong()));
    gates.onChange(() -> news.set(true));
    if (paused) {
      gates.pause();
    }
  }

  /**
   * Notes the leader's answer to a heartbeat. The views of all hosted jobs precede that answer, so
   * an attempt that has not been told to stop is still valid.
   */
  public synchronized void answered() {
    answeredNanos = nanos.getAsLong();
    if (paused) {
      paused = false;
      for (Entry entry : entries) {
        if (entry.isValid.getAsBoolean()) {
          entry.gates.resume();
          if (entry.gates.mayWrite()) {
            log.info("job-{} resumes its sinks without fencing", entry.attempt.getJobId());
          }
        }
      }
    }
  }

  /** Pauses the sinks if that is due, and cuts stuck tasks off from theirs. */
  synchronized void look() {
    long now = nanos.getAsLong();
    if (!paused && !pauseAfter.isZero() && now - answeredNanos >= pauseAfter.toNanos()) {
      paused = true;
      entries.forEach(this::pause);
    }
    entries.removeIf(entry -> entry.gates.isStopped() && !entry.gates.mayWrite());
    for (Entry entry : entries) {
      if (!entry.gates.isStopped()) {
        entry.runningNanos = now;
      } else if (now - entry.runningNanos >= StuckTasks.STOP_WITHIN.toNanos()) {
        entry.gates.cutOff();
      }
    }
  }

  private void pause(Entry entry) {
    entry.gates.pause();
    if (entry.gates.mayWrite()) {
      log.warn(
          "job-{} pauses its sinks without fencing, because no coordinator has answered for {} s"
              + " (pauseUnfencedSinksSeconds)",
          entry.attempt.getJobId(),
          pauseAfter.toSeconds());
    }
  }

  /** Returns the attempts that may still write. */
  public synchronized List<UnfencedAttempt> report() {
    news.set(false);
    return entries.stream()
        .filter(entry -> entry.gates.mayWrite())
        .map(entry -> entry.attempt)
        .toList();
  }

  /** Returns whether the next {@link #report} may differ from the last one. */
  public boolean hasNews() {
    return news.get();
  }
}
