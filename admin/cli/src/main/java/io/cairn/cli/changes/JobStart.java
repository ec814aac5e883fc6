package io.cairn.cli.changes;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.inspection.JobShowCommand;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Watches a newly submitted job for a few seconds, to tell the user whether the job really runs.
 * This is needed because the cluster also accepts a job whose code does not work.
 *
 * <p>Two cases count as success although the job does not run at once. The first is a job that has
 * failed only once, because it may run after its automatic restart. The second is a job that waits
 * for free slots, because the user's script may be about to start more agents.
 *
 * <p>Only one thread may use an instance.
 */
public final class JobStart {
  /**
   * How long to watch a job that starts without state. That is enough for agents to load a class
   * path of 200 MB, and a user would not want to wait longer.
   */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * How long to watch a job that restores state. This takes longer, because incompatible state is
   * detected only after the agents have fetched and opened it.
   */
  public static final Duration LONGEST_RESTORE = Duration.ofSeconds(30);

  /**
   * How long a job must stay RUNNING to count as started. Even a job that fails on its first record
   * is RUNNING for a moment.
   */
  private static final long STEADY_MILLIS = 1_000;

  /**
   * How long a job must lack slots before the shortage is reported. A shorter shortage is normal,
   * because a job that was just stopped needs a moment to free its slots.
   */
  private static final long SLOTS_MILLIS = 2_000;

  /** The number of consecutive failures after which another restart is not expected to help. */
  private static final int FAILURES = 3;

  private static final long POLL_MILLIS = 200;

  /** The result of watching a job's start: whether it succeeded, and the message for the user. */
  record Outcome(boolean well, String line) {}

  private final long untilMillis;
  private final long earlierFailures;
  private String state = "";
  private long sinceMillis;

  JobStart(long nowMillis, Duration patience) {
    this(nowMillis, patience, 0);
  }

  private JobStart(long nowMillis, Duration patience, long earlierFailures) {
    this.earlierFailures = earlierFailures;
    this.untilMillis = nowMillis + patience.toMillis();
  }

  /**
   * Polls a newly submitted job until the outcome of its start is known. Prints the outcome, unless
   * the output format is JSON or YAML.
   *
   * @throws CliException if the job is not running and is not expected to recover by itself
   */
  public static int follow(AdminOptions admin, CommandSpec spec, long id, Duration patience)
      throws InterruptedException {
    return follow(admin, spec, id, patience, 0);
  }

  /** Follows another start of a job, whose restarts so far do not count. */
  public static int follow(
      AdminOptions admin, CommandSpec spec, long id, Duration patience, long restarts)
      throws InterruptedException {
    AdminClient client = admin.client();
    JobStart start = new JobStart(now(), patience, restarts);
    while (true) {
      Outcome outcome = null;
      try {
        outcome = start.look(client.job(id).info(), now());
      } catch (AdminException e) {
        // The request may have failed because of an election, which does not affect the job.
        if (e.isRefusal() || now() > start.untilMillis) {
          throw AdminOptions.failed(e);
        }
      }
      if (outcome != null && !outcome.well()) {
        throw new CliException(ExitCode.FAILED, outcome.line());
      } else if (outcome != null) {
        if (!admin.output().format().isForPrograms()) {
          spec.commandLine().getOut().println(outcome.line());
          spec.commandLine().getOut().flush();
        }
        return ExitCode.OK;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Evaluates one poll of the job. Returns the outcome, or null if it is not known yet. */
  @Nullable Outcome look(JobInfo job, long nowMillis) {
    String who = "job-" + job.id() + " " + job.name();
    String status = job.state();
    String reason = VisibleText.of(job.reason());
    String lack = VisibleText.of(Objects.requireNonNullElse(job.waitsFor(), ""));
    String now = status + job.attempt() + lack.isEmpty();
    if (!now.equals(state)) {
      state = now;
      sinceMillis = nowMillis;
    }
    long lasts = nowMillis - sinceMillis;
    boolean late = nowMillis >= untilMillis;
    return switch (status) {
      case "FINISHED" -> new Outcome(true, who + " is FINISHED");
      case "CANCELLED", "FAILED" ->
          new Outcome(false, who + " " + status + (reason.isEmpty() ? "" : ": " + reason));
      case "HELD" -> new Outcome(false, who + " is HELD: " + reason + "; " + lack);
      case "RUNNING", "STOPPING" ->
          late || lasts >= STEADY_MILLIS ? new Outcome(true, JobShowCommand.summary(job)) : null;
      default ->
          lack.isEmpty()
              ? begins(job, who, reason, late)
              : late || lasts >= SLOTS_MILLIS
                  ? new Outcome(true, who + " is submitted; waits for slots: " + lack)
                  : null;
    };
  }

  private @Nullable Outcome begins(JobInfo job, String who, String reason, boolean late) {
    long failures = job.restarts() - earlierFailures;
    String name = job.name();
    if (failures >= FAILURES || (late && failures > 1)) {
      String end = "'cairn job cancel " + name + "' stops the retries";
      String line = who + " failed " + failures + " times, and is tried again (" + end + "): ";
      return new Outcome(false, line + reason);
    }
    if (!late) {
      return null;
    }
    return new Outcome(
        true,
        failures == 0
            ? who + " is still " + job.state() + "; 'cairn job show " + name + "' has the details"
            : who + " failed once, and is tried again: " + reason);
  }
}
