package io.cairn.cli.agents;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.JobCopyInfo;
import io.cairn.admin.answer.StandbyInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.CopyWatch;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.inspection.CopyLines;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits until a draining agent may be stopped. First the agent's tasks must have moved to other
 * agents. Then the standbys of all jobs must be in step, which means up to date. A standby is an
 * agent that keeps a copy of a task's state, so that it can take the task over.
 *
 * <p>A drain affects standbys in two ways. Other agents must replace the draining agent as a
 * standby. And the draining agent's tasks move to their standbys, so these tasks need new standbys.
 *
 * <p>The wait covers all jobs, because nothing records which standbys a drain has affected. If no
 * agent has room for a standby, this class does not wait for that standby. Only one thread may use
 * an instance.
 */
public final class DrainWait {
  private static final long POLL_MILLIS = 200;

  /** The states of a job that has standbys, or will have them in a moment. */
  private static final Set<String> ACTIVE =
      Set.of("RUNNING", "DEPLOYING", "RESTARTING", "SALVAGING");

  private final AdminClient client;
  private final String agent;
  private final int seconds;
  private final Consumer<String> notes;
  private Optional<AgentInfo> found = Optional.empty();
  private List<JobCopyInfo> jobs = List.of();

  /**
   * What the drain still waits for.
   *
   * @param what the end of a sentence that begins with the agent's name
   * @param progress the state of the copying; empty if nothing is copied
   */
  private record Obstacle(String what, String progress, long missingBytes) {}

  /**
   * Creates a wait.
   *
   * @param seconds how long the drain may make no progress
   * @param notes receives lines about the progress, and about standbys that cannot be placed
   */
  public DrainWait(AdminClient client, String agent, int seconds, Consumer<String> notes) {
    this.client = client;
    this.agent = agent;
    this.seconds = seconds;
    this.notes = notes;
  }

  /**
   * Waits, and returns the agent, unless the cluster does not know it.
   *
   * @param advice the end of the message if the wait fails
   * @throws CliException if the drain has made no progress for too long
   */
  public Optional<AgentInfo> await(String advice) throws InterruptedException {
    until(this::tasks, advice);
    until(this::standbys, advice);
    for (JobCopyInfo job : jobs) {
      int missing = job.standby() == null ? 0 : job.standby().counts().missing();
      if (missing > 0) {
        notes.accept(
            VisibleText.of(
                "note: "
                    + job.name()
                    + " has "
                    + Words.count(missing, "chain")
                    + " without a standby, because no other agent has room"));
      }
    }
    return found;
  }

  private void until(Supplier<Optional<Obstacle>> obstacles, String advice)
      throws InterruptedException {
    CopyWatch watch = new CopyWatch(seconds, System::nanoTime, notes);
    while (true) {
      if (look(watch)) {
        Obstacle obstacle = obstacles.get().orElse(null);
        if (obstacle == null) {
          return;
        }
        String progress = obstacle.progress();
        if (watch.isOverdue(obstacle.missingBytes())) {
          throw new CliException(
              ExitCode.FAILED,
              "agent %s %s after %d s without progress; %s; %s"
                  .formatted(
                      agent,
                      obstacle.what(),
                      seconds,
                      progress.isEmpty() ? "do the other agents have enough free slots?" : progress,
                      advice));
        }
        if (!progress.isEmpty()) {
          watch.show(progress);
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Reads the cluster's state. It returns false if no leader answers, as during an election. */
  private boolean look(CopyWatch watch) throws InterruptedException {
    try {
      found = client.agent(agent);
      jobs = client.copies();
      return true;
    } catch (AdminException e) {
      if (e.isForbidden() || watch.isOverdue()) {
        throw AdminOptions.failed(e);
      }
      return false;
    }
  }

  private Optional<Obstacle> tasks() {
    List<String> moves = new ArrayList<>();
    long missingBytes = 0;
    for (JobCopyInfo job : jobs) {
      if (job.move() != null) {
        moves.add(job.name() + ": " + CopyLines.move(job.move()));
        missingBytes += job.move().missingBytes();
      }
    }
    int tasks = found.map(AgentInfo::tasks).orElse(0);
    return tasks == 0
        ? Optional.empty()
        : Optional.of(new Obstacle("still has " + tasks + " tasks", describe(moves), missingBytes));
  }

  private Optional<Obstacle> standbys() {
    List<String> waiting = new ArrayList<>();
    long missingBytes = 0;
    for (JobCopyInfo job : jobs) {
      StandbyInfo standby = job.standby();
      if (standby != null && ACTIVE.contains(job.state()) && isCatchingUp(standby)) {
        waiting.add(job.name() + ": standbys " + CopyLines.standbys(standby, job.state()));
        missingBytes += standby.missingBytes();
      }
    }
    return waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Obstacle(
                "has no tasks, but standbys are not in step", describe(waiting), missingBytes));
  }

  private static boolean isCatchingUp(StandbyInfo standby) {
    return !standby.known() || standby.counts().copying() + standby.counts().behind() > 0;
  }

  /** Returns the line of the first job, and counts the others. */
  private static String describe(List<String> jobs) {
    if (jobs.isEmpty()) {
      return "";
    }
    String more = jobs.size() > 1 ? "; and " + Words.count(jobs.size() - 1, "more job") : "";
    return jobs.get(0) + more;
  }
}
