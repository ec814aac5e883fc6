package io.cairn.agent.app;

import io.cairn.agent.hosting.HostedJobs;
import io.cairn.agent.session.SessionClient;
import io.cairn.agent.snapshot.SnapshotPipeline;
import io.cairn.agent.threads.AgentThread;
import io.cairn.agent.threads.StuckTasks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps in which an agent stops. They block, so the agent's own thread must not run them. */
final class AgentShutdown {
  /** The time that is kept for {@link #stopTasks} and for closing the components. */
  static final Duration LAST_STEPS = Duration.ofSeconds(15);

  private static final Logger log = LoggerFactory.getLogger(AgentShutdown.class);
  private static final Duration STOP_TASKS_WITHIN = Duration.ofSeconds(12);

  /**
   * How long a stopping agent waits for its uploads. Other agents wait longer than this before they
   * report the loss of this agent as a failure; see {@link io.cairn.agent.hosting.PeerGrace}.
   */
  private static final Duration FINISH_UPLOADS_WITHIN = Duration.ofSeconds(5);

  private static final Duration NOTIFY_WITHIN = Duration.ofSeconds(1);
  private static final long IDLE_POLL_MILLIS = 20;

  private final AgentThread thread;
  private final HostedJobs jobs;
  private final SessionClient session;
  private final SnapshotPipeline pipeline;
  private final StuckTasks stuck;

  AgentShutdown(
      AgentThread thread,
      HostedJobs jobs,
      SessionClient session,
      SnapshotPipeline pipeline,
      StuckTasks stuck) {
    this.thread = thread;
    this.jobs = jobs;
    this.session = session;
    this.pipeline = pipeline;
    this.stuck = stuck;
  }

  /**
   * Waits while the leader moves the tasks to other agents.
   *
   * @param timeout the time until the supervisor kills this process
   * @param refused completes if a coordinator refuses this agent for good, which ends the wait
   */
  void moveTasksAway(Duration timeout, CompletableFuture<?> refused) {
    Duration bound = timeout.minus(LAST_STEPS);
    if (bound.isNegative() || bound.isZero()) {
      return;
    }
    log.info("told to stop; the tasks get {} s to move to other agents", bound.toSeconds());
    if (!within(
        bound, System.nanoTime(), CompletableFuture.anyOf(session.moveTasksAway(), refused))) {
      log.warn(
          "the tasks have not moved within {} s, so their jobs will restart; raise"
              + " stopTimeoutSeconds, and the supervisor's timeout with it",
          bound.toSeconds());
    }
  }

  /**
   * Stops the tasks that are still here, and ends the session.
   *
   * @param mayNotify false if a coordinator has refused this agent, so that it must send nothing
   * @return whether all tasks have ended and all uploads have finished
   */
  boolean stopTasks(boolean mayNotify) {
    long begun = System.nanoTime();
    if (!mayNotify) {
      session.close();
    }
    CompletableFuture<Void> gone = new CompletableFuture<>();
    thread.execute(
        () -> {
          var unused = jobs.stopAll().thenRun(() -> gone.complete(null));
        });
    boolean uploaded = false;
    if (mayNotify) {
      uploaded = finishUploads(begun);
      boolean notified = within(NOTIFY_WITHIN, System.nanoTime(), session.leave());
      log.info(
          notified
              ? "the coordinators were notified that this agent is stopping"
              : "no coordinator could be notified that this agent is stopping");
      session.close();
    }
    boolean tasksEnded = within(STOP_TASKS_WITHIN, begun, gone) && stuck.count() == 0;
    if (!tasksEnded) {
      log.warn("some tasks have not ended within {} s", STOP_TASKS_WITHIN.toSeconds());
    }
    return uploaded && tasksEnded;
  }

  private boolean finishUploads(long begunNanos) {
    CompletableFuture<Void> idle = new CompletableFuture<>();
    var polling =
        thread.scheduleWithFixedDelay(
            () -> {
              if (isIdle()) {
                // Check again after the work that is already queued on this thread, because the
                // last checkpoint ack may not have been handed to the session client yet.
                thread.execute(
                    () -> {
                      if (isIdle()) {
                        idle.complete(null);
                      }
                    });
              }
            },
            IDLE_POLL_MILLIS,
            IDLE_POLL_MILLIS,
            TimeUnit.MILLISECONDS);
    boolean uploaded = within(FINISH_UPLOADS_WITHIN, begunNanos, idle);
    polling.cancel(false);
    if (!uploaded) {
      log.warn(
          "uploads were not finished within {} s; when this agent starts again, it resumes"
              + " the uploads that are still needed",
          FINISH_UPLOADS_WITHIN.toSeconds());
    }
    return uploaded;
  }

  private boolean isIdle() {
    return pipeline.isIdle() && session.isConfirmed();
  }

  private static boolean within(Duration bound, long sinceNanos, CompletableFuture<?> done) {
    long restNanos = Math.max(0, bound.toNanos() - (System.nanoTime() - sinceNanos));
    try {
      done.get(restNanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException | ExecutionException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
