package io.cairn.agent.report;

import io.cairn.agent.Stacks;
import io.cairn.agent.runtime.AttemptRuntime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the stack of a task that does not respond to the agent's orders. That happens if the task's
 * user code blocks, or if the downstream task does not read its input. Without this log line, the
 * task's checkpoints would time out with no visible reason. Only the agent's decision thread may
 * use this class.
 */
public final class Watchdog {
  private static final Logger log = LoggerFactory.getLogger(Watchdog.class);

  /**
   * The time without a response after which a task is reported. A task normally responds as soon as
   * it has finished its current record. This limit is a few hundred times as long as a slow record
   * takes.
   */
  static final long DEAF_MILLIS = 10_000;

  private final AgentReporter reporter;
  private final Set<Thread> reported = new HashSet<>();

  public Watchdog(AgentReporter reporter) {
    this.reporter = reporter;
  }

  /**
   * Checks all tasks once. A thread that has been reported is not reported again unless it has
   * responded in between.
   */
  public void look(long jobId, long attempt, AttemptRuntime runtime) {
    List<Thread> unresponsive = runtime.unresponsive(DEAF_MILLIS);
    reported.retainAll(unresponsive);
    for (Thread thread : unresponsive) {
      if (reported.add(thread)) {
        log.warn(
            "job-{} attempt {}: a task has not reacted for {} s: {}",
            jobId,
            attempt,
            DEAF_MILLIS / 1_000,
            Stacks.inFull(thread));
        reporter.stuck(jobId, attempt, "blocked", thread.getName(), Stacks.inShort(thread));
      }
    }
  }
}
