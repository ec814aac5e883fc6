package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.inspection.JobShowCommand;
import io.cairn.cli.wanted.ApplyOptions;
import io.cairn.cli.wanted.DeployedJob;
import io.cairn.cli.wanted.FileSinkWarning;
import io.cairn.cli.wanted.JobChange;
import io.cairn.cli.wanted.JobChange.Action;
import io.cairn.cli.wanted.JobPlanning;
import io.cairn.cli.wanted.WantedJob;
import io.cairn.cli.wanted.WantedParallelism;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  private final ChangeSteps steps;

  JobApplication(AdminOptions admin, CommandSpec spec, ApplyOptions options) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.restore = options.restore();
    this.steps = new ChangeSteps(admin, spec, options);
    this.client = steps.client();
    this.watch = steps.watch();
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
      ChangeSteps.requireDone(job); // This is the outcome of the interrupted command.
    }
    if (job != null && !job.hasEnded()) {
      // Planning takes seconds, because an agent loads the job's code.
      JobInfo now = client.job(job.id()).info();
      if (now.hasEnded() || now.aboutToEnd()) {
        return false;
      }
    }
    apply(wanted, old, change);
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

  private void apply(WantedJob wanted, @Nullable DeployedJob old, JobChange change)
      throws InterruptedException {
    String name = wanted.name();
    ObjectNode result = change.json().put("job", name).put("dryRun", options.dryRun());
    steps.say(List.of(name + ": " + headline(change.action(), old)));
    steps.say(change.lines());
    if (old != null
        && old.job().beginsAgain()
        && Set.of(Action.RESCALE, Action.MOVE).contains(change.action())) {
      steps.warn(List.of(StateLoss.warning(old.job(), "the " + change.action().word())), result);
    }
    if (change.action() != Action.NONE) {
      steps.warn(FileSinkWarning.of(wanted.jar(), wanted.entryClass(), wanted.settings()), result);
    }
    boolean newCode = change.action() == Action.SUBMIT || change.action() == Action.UPGRADE;
    try {
      JobRequest request = request(name, change);
      if (newCode && options.checks()) {
        CheckInfo found = steps.check(request);
        steps.requirePassed(found, result);
        request = ChangeSteps.marked(request, found);
      }
      if (options.dryRun() || change.action() == Action.NONE) {
        return;
      }
      if (old != null && !old.hasEnded()) {
        move(old.job(), change);
      }
      if (old == null || change.action() == Action.SUBMIT) {
        steps.submit(request, result);
      } else if (change.action() == Action.UPGRADE) {
        steps.upgrade(old.job().id(), request, result);
      } else {
        adjust(old.job(), change);
      }
    } finally {
      admin.show(spec, result, ignored -> List.of());
    }
  }

  /** Moves the job to the wanted pool. A further change has to wait until the job is there. */
  private void move(JobInfo job, JobChange change) throws InterruptedException {
    String pool = Pools.checked(change.version().pool());
    if (!pool.equals(Pools.checked(job.pool()))) {
      client.job(job.id()).moveToPool(pool);
      if (options.waits() || change.action() != Action.MOVE) {
        JobInfo moved =
            new ChangeWatch(client, options.timeoutSeconds(), watch.progress()).moved(job.id());
        steps.say(List.of(JobMoveCommand.outcome(moved)));
      }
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

  /** Returns the request of a submission, which is also that of a check and of an upgrade. */
  private JobRequest request(String name, JobChange change) {
    return new JobRequest(
        name,
        change.version().code(),
        change.graph(),
        change.settings(),
        change.action() == Action.SUBMIT ? restore : new Restore("", options.dropState()));
  }

  /** Changes the settings, and then the parallelism. */
  private void adjust(JobInfo before, JobChange change) throws InterruptedException {

    if (!change.settings().isEmpty()) {
      client.job(before.id()).changeSettings(change.settings());
      steps.say(List.of("the settings are changed"));
    }
    if (change.action() != Action.RESCALE) {
      return;
    }

    Map<String, Integer> wanted = WantedParallelism.of(change.graph());
    Map<String, Integer> changed = new TreeMap<>(wanted);
    changed.entrySet().removeAll(before.parallelism().entrySet());
    long operation = client.job(before.id()).rescale(changed).operationId();
    if (options.waits()) {
      Optional<String> failure = watch.rescaled(before, operation);
      if (failure.isPresent()) {
        throw new CliException(
            ExitCode.FAILED, "the job keeps its old parallelism: " + failure.get());
      }
      JobInfo job = watch.settled(before.id());
      if (job.hasEnded() && !client.job(job.id()).definition().inputEnded()) {
        throw new CliException(
            ExitCode.FAILED,
            "the job was rescaled, but is " + job.state() + "; apply it again to continue it");
      }
      steps.say(List.of(JobShowCommand.summary(job)));
    }
  }
}
