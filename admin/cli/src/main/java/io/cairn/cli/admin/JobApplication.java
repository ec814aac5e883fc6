package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.OperatorCheck;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.cli.admin.JobChange.Action;
import io.cairn.process.ExitCode;
import io.cairn.process.VisibleText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Makes the cluster run a wanted job: it plans the change, has it checked, requests it and waits
 * for its end. The command keeps no state of its own, so after an interruption it can simply be run
 * again. It then first waits for the change that is in progress. It also waits for a job that is
 * about to end, and then treats it as any job that has ended.
 */
final class JobApplication {
  /** The command waits this much longer than the cluster, which then has a reason to report. */
  private static final int GRACE_SECONDS = 30;

  /**
   * How often a change is planned. A job that is stopped meanwhile needs a second plan, and a third
   * is needed only if that stop is taken back and then requested again.
   */
  private static final int MAX_PLANS = 3;

  private final AdminOptions admin;
  private final CommandSpec spec;
  private final ApplyOptions options;
  private final AdminClient client;
  private final ChangeWatch watch;
  private final Restore restore;

  JobApplication(AdminOptions admin, CommandSpec spec, ApplyOptions options) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.restore = options.restore();
    this.client = admin.client().retryingFor(Deployments.PATIENCE);
    this.watch =
        new ChangeWatch(
            client, options.timeoutSeconds() + GRACE_SECONDS, CopyWatch.standardError(spec));
  }

  /**
   * Applies a job, and returns the command's exit code.
   *
   * @param name the job as the user names it, which need not exist
   * @param wish returns the wanted job. It gets the job of that name, or null if there is none.
   * @throws CliException if a check fails, or the cluster refuses or takes back the change
   */
  int run(String name, Function<@Nullable DeployedJob, WantedJob> wish)
      throws InterruptedException {
    try {
      for (int plans = 0; plans < MAX_PLANS; plans++) {
        if (planAndApply(name, wish)) {
          return ExitCode.OK;
        }
      }
      throw new CliException(
          ExitCode.FAILED,
          "somebody keeps stopping the job, so nothing was changed; see 'cairn job show'");
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    } catch (JobDefinitionException | IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  /** Returns false, and changes nothing, if the job was stopped while the change was planned. */
  private boolean planAndApply(String name, Function<@Nullable DeployedJob, WantedJob> wish)
      throws IOException, InterruptedException {
    JobInfo found = find(AdminOptions.job(name));
    JobInfo job = found == null ? null : settled(found);
    DeployedJob old = job == null ? null : DeployedJob.read(client, job);
    WantedJob wanted = wish.apply(old);
    JobChange change = new JobPlanning(client, wanted, old).change(!options.dropState().isEmpty());
    if (found != null && job != null && isUpgradeTo(found, change) && !options.dryRun()) {
      requireDone(job); // This is the outcome of the interrupted command.
    }
    if (job != null && !job.hasEnded()) {
      // Planning takes seconds, because an agent loads the job's code.
      JobInfo now = client.job(job.id()).info();
      if (now.hasEnded() || now.aboutToEnd()) {
        return false;
      }
    }
    apply(wanted.name(), old, change);
    return true;
  }

  /** Waits for the job's pending change or for its end, and returns the job as it is then. */
  private JobInfo settled(JobInfo job) throws InterruptedException {
    if (!ChangeWatch.isChanging(job)) {
      return job;
    }
    // The cluster never gives up a stop, so waiting beyond the timeout would bring no answer.
    ChangeWatch end = new ChangeWatch(client, options.timeoutSeconds(), watch.progress());
    return (job.aboutToEnd() ? end : watch).settled(job.id());
  }

  /** This first request is not repeated, so that a wrong address is reported at once. */
  private @Nullable JobInfo find(String name) throws InterruptedException {
    try {
      return client.retryingFor(Duration.ZERO).job(name).info();
    } catch (AdminException e) {
      if (e.isNotFound()) {
        return null;
      }
      throw e;
    }
  }

  /** Returns whether the job was being upgraded to the wanted jar, and still has another jar. */
  private static boolean isUpgradeTo(JobInfo job, JobChange change) {
    String jar = change.version().jarSha256();
    return job.upgrade() != null
        && job.upgrade().inProgress()
        && job.upgrade().newJarSha256().equals(jar)
        && !job.upgrade().oldJarSha256().equals(jar);
  }

  private void apply(String name, @Nullable DeployedJob old, JobChange change)
      throws InterruptedException {
    ObjectNode result = change.json().put("job", name).put("dryRun", options.dryRun());
    say(List.of(name + ": " + headline(change.action(), old)));
    say(change.lines());
    boolean newCode = change.action() == Action.SUBMIT || change.action() == Action.UPGRADE;
    try {
      if (newCode && options.checks()) {
        check(name, change, result);
      }
      if (options.dryRun() || change.action() == Action.NONE) {
        return;
      }
      if (old == null || change.action() == Action.SUBMIT) {
        submit(name, change, result);
      } else if (change.action() == Action.UPGRADE) {
        upgrade(old.job().id(), request(name, change), result);
      } else {
        adjust(old.job(), change);
      }
    } finally {
      admin.show(spec, result, ignored -> List.of());
    }
  }

  private String headline(Action action, @Nullable DeployedJob old) {
    String verb =
        switch (action) {
          case NONE -> "";
          case SETTINGS -> "change settings";
          case SUBMIT ->
              old == null || restore.fresh()
                  ? "submit"
                  : "submit, continuing job-" + old.job().id();
          default -> action.word();
        };
    if (verb.isEmpty()) {
      return "nothing to do" + (old == null ? "" : "; it is " + old.job().state());
    }
    return options.dryRun() ? "would " + verb : verb;
  }

  private void check(String name, JobChange change, ObjectNode result) throws InterruptedException {
    CheckInfo answer;
    try {
      answer = client.check(request(name, change));
    } catch (AdminException e) {
      throw Deployments.explained(e);
    }
    if (options.dryRun()) { // Otherwise the submission itself gets these warnings.
      warn(answer.warnings(), result);
    }
    answer.operators().stream().map(admin::json).forEach(result.putArray("checks")::add);
    say(CheckLines.of(answer));
    List<String> failed =
        answer.operators().stream()
            .filter(operator -> operator.result().equals("FAILED"))
            .map(OperatorCheck::operator)
            .toList();
    if (!failed.isEmpty()) {
      throw new CliException(
          ExitCode.FAILED,
          "the check of %s failed, so nothing was changed; correct that, or give --no-check"
              .formatted(String.join(", ", failed)));
    }
  }

  /** Returns the request of a submission, which is also that of a check and of an upgrade. */
  private JobRequest request(String name, JobChange change) {
    return new JobRequest(
        name,
        change.version().code(),
        change.graph(),
        change.settings(),
        change.action() == Action.SUBMIT ? restore : new Restore("", options.dropState()));
  }

  private void submit(String name, JobChange change, ObjectNode result)
      throws InterruptedException {
    Accepted.Job answer = client.submit(request(name, change));
    warn(answer.warnings(), result);
    long id = answer.jobId();
    result.put("jobId", id);
    if (options.waits()) {
      int unused = JobStart.follow(admin, spec, id, JobStart.LONGEST_RESTORE);
    }
  }

  private void upgrade(long jobId, JobRequest version, ObjectNode result)
      throws InterruptedException {
    long id = client.job(jobId).upgrade(version, Duration.ofSeconds(options.timeoutSeconds())).id();
    result.putObject("upgrade").put("id", id);
    if (!options.waits()) {
      say(List.of("upgrade " + id + " has begun; 'cairn job show' has its state"));
      return;
    }
    JobInfo job = watch.upgraded(jobId, id);
    if (job.upgrade() == null || job.upgrade().id() != id) {
      throw new CliException(
          ExitCode.FAILED,
          "upgrade " + id + " has ended, and somebody has begun another; see 'cairn job show'");
    }
    result.set("upgrade", admin.json(job.upgrade()));
    requireDone(job);
    say(List.of("upgrade " + id + " is done: the new version has completed a checkpoint"));
  }

  private static void requireDone(JobInfo job) {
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

  /** Changes the settings, and then the parallelism. */
  private void adjust(JobInfo before, JobChange change) throws InterruptedException {

    if (!change.settings().isEmpty()) {
      client.job(before.id()).changeSettings(change.settings());
      say(List.of("the settings are changed"));
    }
    if (change.action() != Action.RESCALE) {
      return;
    }

    Map<String, Integer> wanted = WantedParallelism.of(change.graph());
    Map<String, Integer> changed = new TreeMap<>(wanted);
    changed.entrySet().removeAll(before.parallelism().entrySet());
    client.job(before.id()).rescale(changed);
    if (options.waits()) {
      JobInfo job = watch.settled(before.id());
      if (!job.parallelism().equals(wanted)) {
        throw new CliException(
            ExitCode.FAILED, "the job keeps its old parallelism: " + job.reason());
      }
      if (job.hasEnded() && !client.job(job.id()).definition().inputEnded()) {
        throw new CliException(
            ExitCode.FAILED,
            "the job was rescaled, but is " + job.state() + "; apply it again to continue it");
      }
      say(List.of(JobShowCommand.summary(job)));
    }
  }

  private void warn(List<String> warnings, ObjectNode result) {
    AdminOptions.warn(spec, warnings);
    warnings.forEach(warning -> result.withArray("warnings").add(warning));
  }

  /** Prints lines for people. A program gets one JSON or YAML document at the end instead. */
  private void say(List<String> lines) {
    if (!admin.output().format().isForPrograms()) {
      admin
          .output()
          .print(spec.commandLine().getOut(), lines.stream().map(VisibleText::of).toList());
    }
  }
}
