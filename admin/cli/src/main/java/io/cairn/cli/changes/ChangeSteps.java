package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.inspection.UpgradeLines;
import io.cairn.cli.wanted.ChangeOptions;
import io.cairn.cli.wanted.Deployments;
import io.cairn.process.ExitCode;
import io.cairn.process.text.VisibleText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The steps that give a job another version: the check, the request, and the wait for the outcome.
 * Each step prints for people, and adds to the document that a program gets at the end.
 */
final class ChangeSteps {
  /** The command waits this much longer than the cluster, which then has a reason to report. */
  private static final int GRACE_SECONDS = 30;

  private final AdminOptions admin;
  private final CommandSpec spec;
  private final ChangeOptions options;
  private final Optional<Duration> probation;
  private final AdminClient client;
  private final ChangeWatch watch;

  ChangeSteps(AdminOptions admin, CommandSpec spec, ChangeOptions options) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.probation = options.probation();
    this.client = admin.client().retryingFor(Deployments.PATIENCE);
    this.watch =
        new ChangeWatch(
            client, options.timeoutSeconds() + GRACE_SECONDS, CopyWatch.standardError(spec));
  }

  /** Returns a client that outlasts an election. */
  AdminClient client() {
    return client;
  }

  ChangeWatch watch() {
    return watch;
  }

  CheckInfo check(JobRequest request) throws InterruptedException {
    return client.check(request);
  }

  /** Shows the result of a check, and ends the command if an operator has failed. */
  void requirePassed(CheckInfo answer, ObjectNode result) {
    requirePassed(answer, answer.failed(), result);
  }

  /** Shows the result of a check, of whose failures only the given ones count. */
  void requirePassed(CheckInfo answer, List<String> failed, ObjectNode result) {
    if (options.dryRun()) { // Otherwise the submission itself gets these warnings.
      warn(answer.warnings(), result);
    }
    answer.operators().stream().map(admin::json).forEach(result.putArray("checks")::add);
    say(CheckLines.of(answer));
    if (!failed.isEmpty()) {
      throw new CliException(
          ExitCode.FAILED,
          "the check of %s failed, so nothing was changed; correct that, or give --no-check"
              .formatted(String.join(", ", failed)));
    }
  }

  /** Tells the cluster that a change cannot be reversed, so that a rollback goes to the cut. */
  static JobRequest marked(JobRequest request, CheckInfo found) {
    Restore restore =
        request.restore().withIrreversible(!found.operatorsWith("IRREVERSIBLE").isEmpty());
    return new JobRequest(
        request.name(), request.code(), request.graph(), request.settings(), restore);
  }

  void submit(JobRequest request, ObjectNode result) throws InterruptedException {
    long jobId = beginSubmission(request, result);
    if (options.waits()) {
      awaitStart(jobId, 0);
    }
  }

  /** Submits a job, and returns its id. */
  long beginSubmission(JobRequest request, ObjectNode result) throws InterruptedException {
    Accepted.Job answer = client.submit(request);
    warn(answer.warnings(), result);
    result.put("jobId", answer.jobId());
    return answer.jobId();
  }

  /** Waits until a job runs, or says what it waits for. Its restarts so far do not count. */
  void awaitStart(long jobId, long restarts) throws InterruptedException {
    Duration timeout = Duration.ofSeconds(options.timeoutSeconds());
    int unused =
        JobStart.follow(
            admin,
            spec,
            jobId,
            Collections.max(List.of(timeout, JobStart.LONGEST_RESTORE)),
            restarts);
    JobInfo job = client.job(jobId).info();
    if (job.state().equals("DEPLOYING") && job.lastCompleted() == 0) {
      throw new CliException(
          ExitCode.FAILED,
          "%s has not started; the cluster goes on, see 'cairn job show %s'"
              .formatted(job.name(), job.name()));
    }
  }

  void upgrade(long jobId, JobRequest version, ObjectNode result) throws InterruptedException {
    long id = begin(jobId, version, result);
    if (options.waits()) {
      report(watch.upgraded(jobId, id), id, result);
    }
  }

  /** Requests an upgrade, and returns its id. */
  long begin(long jobId, JobRequest version, ObjectNode result) throws InterruptedException {
    Duration timeout = Duration.ofSeconds(options.timeoutSeconds());
    long id = client.job(jobId).upgrade(version, timeout, probation).id();
    result.putObject("upgrade").put("id", id);
    if (!options.waits()) {
      say(List.of("upgrade " + id + " has begun; 'cairn job show' has its state"));
    }
    return id;
  }

  /** Gives an upgrade up, and returns false if it was done first. */
  boolean withdraw(long jobId, long id) throws InterruptedException {
    JobClient job = client.job(jobId);
    if (job.versions().safeChanges()) {
      try {
        job.withdrawUpgrade(id);
        return true;
      } catch (AdminException e) {
        JobInfo.Upgrade now = job.info().upgrade();
        if (now == null || now.id() != id || !now.status().equals("DONE")) {
          throw e;
        }
        return false;
      }
    }
    // At an older format level, only a restart of the new version ends an upgrade.
    if (has(
        watch.until(jobId, now -> !ChangeWatch.isUpgrading(now) || has(now, "STARTING")),
        "STARTING")) {
      job.restart();
    }
    return has(watch.upgraded(jobId, id), "ROLLED_BACK");
  }

  private static boolean has(JobInfo job, String status) {
    return job.upgrade() != null && job.upgrade().status().equals(status);
  }

  /** Shows the outcome of an upgrade that has ended, and ends the command unless it is done. */
  void report(JobInfo job, long id, ObjectNode result) {
    if (job.upgrade() == null || job.upgrade().id() != id) {
      throw new CliException(
          ExitCode.FAILED,
          "upgrade " + id + " has ended, and somebody has begun another; see 'cairn job show'");
    }
    result.set("upgrade", admin.json(job.upgrade()));
    requireDone(job);
    say(UpgradeLines.done(job.name(), job.upgrade()));
  }

  static void requireDone(JobInfo job) {
    if (job.upgrade() != null && job.upgrade().returnsTo() != 0 && !has(job, "DONE")) {
      throw new CliException(
          ExitCode.FAILED,
          "the rollback to version %d was given up, and the job %s: %s"
              .formatted(
                  job.upgrade().returnsTo(),
                  job.hasEnded() ? "keeps its state" : "goes on as before",
                  job.upgrade().reason()));
    }
    if (job.upgrade() != null && !job.upgrade().status().equals("DONE")) {
      throw new CliException(
          ExitCode.FAILED,
          "upgrade %s was rolled back%s: %s"
              .formatted(
                  job.upgrade().id(),
                  job.hasEnded() ? "" : ", and the old version goes on",
                  job.upgrade().reason()));
    }
  }

  void warn(List<String> warnings, ObjectNode result) {
    AdminOptions.warn(spec, warnings);
    warnings.forEach(warning -> result.withArray("warnings").add(warning));
  }

  /** Prints lines for people. A program gets one JSON or YAML document at the end instead. */
  void say(List<String> lines) {
    if (!admin.output().format().isForPrograms()) {
      admin
          .output()
          .print(spec.commandLine().getOut(), lines.stream().map(VisibleText::of).toList());
    }
  }
}
