package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.VersionsInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.wanted.RollbackOptions;
import io.cairn.process.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Returns a job to the code and the cut of a previous version, after it has named the cost. */
final class RollbackToCut {
  private final AdminOptions admin;
  private final CommandSpec spec;
  private final RollbackOptions options;
  private final Confirmation confirmation;
  private final RollbackTarget to;
  private final ObjectNode result;
  private final ChangeSteps steps;
  private final VersionsInfo.Previous target;
  private @Nullable CheckInfo checked;

  RollbackToCut(
      AdminOptions admin,
      CommandSpec spec,
      RollbackOptions options,
      Confirmation confirmation,
      RollbackTarget to,
      ObjectNode result) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.confirmation = confirmation;
    this.to = to;
    this.result = result;
    this.steps = to.steps();
    this.target = to.version();
  }

  /** Checks the previous version against its cut, at most once. */
  CheckInfo check(long jobId) throws InterruptedException {
    if (checked == null) {
      checked = steps.client().job(jobId).checkRollbackToCut(target.version());
    }
    return checked;
  }

  /**
   * Asks the user, and returns to the cut.
   *
   * @param jobId the last job of the name
   * @param why why today's state cannot serve; empty if the user has asked for the cut
   */
  void run(long jobId, String why) throws InterruptedException {
    VersionsInfo.Cut cut = target.cut();
    if (cut == null) {
      throw new CliException(
          ExitCode.FAILED,
          "the cut of version %d is not kept%s; try --keep-state, or start from a savepoint"
              .formatted(target.version(), why.isEmpty() ? "" : ", and " + why));
    }
    result.remove(List.of("dropped", "upgrade"));
    result.put("action", "rollback").put("state", "cut").set("cut", admin.json(cut));
    target.sinks().forEach(result.putArray("repeatedBy")::add);
    to.announce(options.dryRun(), "and its cut, checkpoint " + cut.checkpoint());
    if (!why.isEmpty()) {
      result.put("reason", why);
      steps.say(List.of("  it needs the cut, because " + why));
    }
    if (options.checks()) {
      to.requirePassed(check(jobId), result);
    }
    JobClient job = steps.client().job(jobId);
    steps.warn(cost(job.versions(), Look.ofThisProcess(false).since(cut.takenAt())), result);
    if (options.dryRun()) {
      return;
    }
    confirmation.require(spec, "Roll " + to.job().name() + " back to the cut?");
    Duration timeout = Duration.ofSeconds(options.timeoutSeconds());
    long id =
        (to.safeChanges()
                ? job.rollBackToCut(target.version(), timeout, options.probation())
                : job.rollBackToCut(target.version()))
            .jobId();
    result.put("jobId", id);
    if (options.waits()) {
      follow(steps.client().job(id).info());
    }
  }

  private List<String> cost(VersionsInfo versions, String since) {
    List<String> lines = new ArrayList<>();
    lines.add("the state since " + since + " is discarded, and the input since then is read again");
    if (!target.sinks().isEmpty()) {
      lines.add(
          "all output since then is committed again by %s, and nothing is taken back"
              .formatted(String.join(", ", target.sinks())));
    }
    versions
        .committed()
        .forEach(
            (sink, checkpoint) -> {
              if (checkpoint < to.job().lastCompleted()) {
                result.withArray("undelivered").add(sink);
                lines.add(
                    sink
                        + " may have output that it has not delivered, which stays behind in"
                        + " today's state"
                        + (target.sinks().contains(sink) ? "" : "; that version lacks this sink"));
              }
            });
    if (!to.safeChanges()) {
      lines.add("below format level 14 there is no probation, and today's state is deleted");
    }
    return lines;
  }

  private void follow(JobInfo begun) throws InterruptedException {
    JobInfo.Upgrade upgrade = begun.upgrade();
    if (upgrade == null || !upgrade.toCut()) {
      steps.awaitStart(begun.id(), begun.restarts());
      return;
    }
    JobInfo back = steps.watch().upgraded(begun.id(), upgrade.id());
    steps.report(back, upgrade.id(), result);
    String undo = wayBack(back);
    RollbackTarget.SinkFailure failure = to.deliveryFailure(back, options.checks());
    if (failure != null) {
      throw new CliException(
          ExitCode.FAILED,
          "%s has returned to the cut, but %s; %s".formatted(back.name(), failure.text(), undo));
    }
    steps.say(List.of(undo));
  }

  private String wayBack(JobInfo job) throws InterruptedException {
    VersionsInfo.Previous left = steps.client().job(job.id()).versions().previous().get(0);
    if (left.cut() == null) {
      return "the state from before this rollback is not kept";
    }
    result.put("undo", left.version());
    return "'cairn job rollback %s --to %d --to-cut' returns to the state from before this rollback"
        .formatted(job.name(), left.version());
  }
}
