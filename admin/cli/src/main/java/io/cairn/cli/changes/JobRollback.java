package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.VersionsInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.wanted.RollbackOptions;
import io.cairn.process.ExitCode;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Decides to which version a job returns, and on which state. {@link RollbackOnState} and {@link
 * RollbackToCut} are the two ways. After an interruption the command can be run again, and it never
 * goes back past a good version by itself.
 */
final class JobRollback {
  private final AdminOptions admin;
  private final CommandSpec spec;
  private final RollbackOptions options;
  private final Confirmation confirmation;
  private final ChangeSteps steps;
  private final AdminClient client;
  private final ObjectNode result = JsonNodeFactory.instance.objectNode();

  JobRollback(
      AdminOptions admin, CommandSpec spec, RollbackOptions options, Confirmation confirmation) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.confirmation = confirmation;
    this.steps = new ChangeSteps(admin, spec, options);
    this.client = steps.client();
  }

  void run(JobInfo found) throws InterruptedException {
    result.put("job", found.name()).put("dryRun", options.dryRun()).put("action", "none");
    try {
      if (endPendingUpgrade(found)) {
        choose(settled(found));
      }
    } finally {
      admin.show(spec, result, ignored -> List.of());
    }
  }

  /** Withdraws or awaits the upgrade in progress, and returns whether more is to be done. */
  private boolean endPendingUpgrade(JobInfo job) throws InterruptedException {
    JobInfo.Upgrade upgrade = job.upgrade();
    if (options.onlyWithdraws()) {
      if (upgrade == null
          || !(upgrade.status().equals("ROLLED_BACK")
              || (upgrade.inProgress() && withdraws(job, upgrade)))) {
        throw new CliException(
            ExitCode.FAILED,
            "no upgrade of "
                + job.name()
                + " is in progress; without --withdraw, one that is done is rolled back");
      }
      if (!upgrade.inProgress()) {
        steps.say(List.of(job.name() + ": nothing to do; its last upgrade was rolled back"));
      }
      return false;
    }
    if (upgrade == null || !upgrade.inProgress()) {
      return true;
    }
    Long named = options.version();
    if (upgrade.returnsTo() == 0) {
      return !withdraws(job, upgrade) || (named != null && !options.dryRun());
    }
    boolean wanted =
        (named == null || named == upgrade.returnsTo())
            && (upgrade.toCut() ? !options.keepsState() : !options.toCut());
    // A rollback that is blocked is planned again, so that the cut can be offered.
    if (!wanted || upgrade.waitsFor() != null) {
      return !withdraws(job, upgrade) || !options.dryRun();
    }
    JobInfo after = steps.watch().upgraded(job.id(), upgrade.id());
    ChangeSteps.requireDone(after); // This is the outcome of the interrupted command.
    if (upgrade.toCut()) {
      steps.report(after, upgrade.id(), result);
    }
    return !upgrade.toCut();
  }

  /** Returns false if the upgrade was done before it could be withdrawn. */
  private boolean withdraws(JobInfo job, JobInfo.Upgrade upgrade) throws InterruptedException {
    if (!options.dryRun() && !steps.withdraw(job.id(), upgrade.id())) {
      return false;
    }
    result.put("action", "give-up");
    String verb = options.dryRun() ? "would give up" : "gave up";
    steps.say(
        List.of(
            "%s: %s upgrade %d; the old version goes on"
                .formatted(job.name(), verb, upgrade.id())));
    return true;
  }

  /** Waits for a rescale or a stop, unless the job's failures keep it from ever stopping. */
  private JobInfo settled(JobInfo found) throws InterruptedException {
    JobInfo job =
        steps
            .watch()
            .until(
                found.id(),
                now -> !ChangeWatch.isChanging(now) || (now.aboutToEnd() && keepsFailing(now)));
    if (job.aboutToEnd()) {
      throw new CliException(
          ExitCode.FAILED,
          "%s is stopping, but keeps failing; run 'cairn job cancel %s', and then roll back"
              .formatted(job.name(), job.name()));
    }
    return job;
  }

  private static boolean keepsFailing(JobInfo job) {
    return job.failing() != null
        && (job.failing().restartLoop() || job.hasEnded() || job.state().equals("HELD"));
  }

  private void choose(JobInfo job) throws InterruptedException {
    VersionsInfo versions = client.job(job.id()).versions();
    Long named = options.version();
    if (named == null && isBackAlready(job, versions)) {
      return;
    }
    if (versions.previous().isEmpty()) {
      throw new CliException(
          ExitCode.FAILED,
          "the cluster knows no previous version of %s; give the old jar to 'cairn job upgrade'"
              .formatted(job.name()));
    }
    long usual = versions.returnedTo() != 0 ? versions.returnedTo() : versions.present() - 1;
    long number = named == null ? usual : named;
    VersionsInfo.Previous target =
        versions
            .version(number)
            .orElseThrow(
                () ->
                    new CliException(
                        ExitCode.FAILED,
                        "%s has no previous version %d; see 'cairn job versions %s'"
                            .formatted(job.name(), number, job.name())));
    result.put("version", number);
    RollbackTarget to = new RollbackTarget(steps, job, target, versions.safeChanges());
    RollbackToCut cut = new RollbackToCut(admin, spec, options, confirmation, to, result);
    if (options.toCut()) {
      cut.run(job.id(), "");
    } else if (!options.keepsState() && target.irreversible() && number != versions.returnedTo()) {
      cut.run(job.id(), "a change since then cannot be reversed");
    } else {
      new RollbackOnState(options, to, cut, result).run();
    }
  }

  /** Says so if the last change has been taken back, by the cluster or by a user. */
  private boolean isBackAlready(JobInfo job, VersionsInfo versions) {
    JobInfo.Upgrade last = job.upgrade();
    String nothing = "%s: nothing to do; it is %s, and ".formatted(job.name(), job.state());
    if (versions.returnedTo() != 0 && !options.toCut()) {
      steps.say(
          List.of(
              nothing + "has been rolled back to version " + versions.returnedTo(),
              "--to-cut returns to that version's state too, and --to names another version"));
      return true;
    }
    if (last != null
        && last.returnsTo() == 0
        && last.status().equals("ROLLED_BACK")
        && !keepsFailing(job)) {
      steps.say(
          List.of(
              nothing
                  + "upgrade "
                  + last.id()
                  + " was rolled back, so it still has version "
                  + versions.present(),
              "to go further back, give --to with a number from 'cairn job versions "
                  + job.name()
                  + "'"));
      return true;
    }
    return false;
  }
}
