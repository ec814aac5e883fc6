package io.cairn.cli.inspection;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.CheckpointCounts;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.terminal.Look;
import io.cairn.process.ExitCode;
import io.cairn.process.text.Advice;
import io.cairn.process.text.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job show}, which shows a job's state, checkpoints, alarms and tasks. */
@Command(
    name = "show",
    description = {
      "Show a job's state, its operators, and the placement and progress of its tasks.",
      "",
      "The line 'pace' names the task that causes backpressure, and says when the job will"
          + " have caught up. Each 'sink' line says how much output has been delivered, and how"
          + " much is still waiting. '!!' and '!' mark alarms.",
      "",
      "The job's recent failures come last, with equal ones in one group. '-o wide' shows their"
          + " whole stack traces. '!!' beside a task marks the operator that is failing.",
      "",
      "For a job with standbys, a second table says where each standby is, and whether it is"
          + " in step. The line 'move' shows the copying before a drain or a rescale."
    },
    footer = {"", "Example:  cairn job show word-count"},
    mixinStandardHelpOptions = true)
public final class JobShowCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Override
  public Integer call() throws InterruptedException {
    JobInfo found = admin.askJob(job, JobClient::info);
    Optional<ProgressInfo> progress = admin.ask(client -> JobProgress.read(client, found));
    ObjectNode json = admin.json(found).deepCopy();
    progress.ifPresent(known -> json.set("movement", admin.json(known)));
    admin.show(spec, json, (shown, look) -> lines(found, progress, look));
    return ExitCode.OK;
  }

  /**
   * Returns a summary such as {@code job-7 word-count is RUNNING in attempt 2: lines 4, count 4,
   * write 4}. The attempt number grows with each restart of the job. The list after the colon gives
   * each operator's name and parallelism.
   */
  public static String summary(JobInfo job) {
    List<String> operators = new ArrayList<>();
    for (GraphInfo.Operator operator : job.operators()) {
      operators.add(operator.id() + " " + operator.parallelism());
    }
    return "job-"
        + job.id()
        + " "
        + job.name()
        + " is "
        + job.state()
        + " in attempt "
        + job.attempt()
        + ": "
        + String.join(", ", operators);
  }

  private static List<String> lines(JobInfo job, Optional<ProgressInfo> progress, Look look) {
    List<String> lines = new ArrayList<>(List.of(summary(job)));
    if (job.since() != null) {
      lines.add(
          job.state()
              + " since "
              + look.since(job.since())
              + (job.pool().isEmpty() ? "" : ", in the pool " + job.pool()));
    }
    lines.addAll(FailureLines.loop(job, look));
    lines.addAll(reason(job, look));
    if (job.waitsFor() != null) {
      lines.add("waits: " + job.waitsFor());
    }
    if (job.deploying() != null) {
      lines.add("deploying: " + job.deploying());
    }
    JobInfo.Origin origin = job.origin();
    if (origin != null) {
      lines.add("began from checkpoint " + origin.checkpointId() + " of job-" + origin.jobId());
    }
    JobInfo.Rescale rescale = job.rescale();
    if (rescale != null) {
      lines.add(rescale(rescale, job.move() != null));
    }
    if (job.stop() != null) {
      lines.add(stop(job.stop()));
    }
    lines.addAll(upgradeAndScaling(job));
    lines.addAll(CopyLines.of(job));
    CheckpointCounts counts = job.counts();
    lines.add(
        "checkpoints: "
            + counts.completed()
            + " completed (last "
            + job.lastCompleted()
            + "), "
            + counts.aborted()
            + " aborted, "
            + counts.inProgress()
            + " in progress; periodic "
            + job.checkpointing());
    if (job.beginsAgain()) {
      lines.add("takes no checkpoints: it begins again after a restart, a rescale or a drain");
    }
    if (job.pace() != null) {
      lines.add(job.pace().reason());
    }
    progress.ifPresent(known -> lines.addAll(progress(known)));
    lines.add("");
    lines.addAll(tables(job, progress, look));
    progress.ifPresent(known -> lines.addAll(JobProgress.endpoints(known, look)));
    lines.addAll(descriptions(job));
    lines.addAll(FailureLines.history(job, look));
    return lines;
  }

  private static List<String> tables(JobInfo job, Optional<ProgressInfo> progress, Look look) {
    if (job.placement().isEmpty()) {
      return List.of("no tasks are placed");
    }
    List<String> lines = new ArrayList<>();
    JobProgress.table(job, progress.map(ProgressInfo::tasks).orElse(List.of()), look)
        .forEach(lines::add);
    if (job.standby() != null) {
      lines.addAll(CopyLines.table(job.standby(), look));
    }
    return lines;
  }

  /** Says what the operators of a Flink job are called there, and what their SQL does. */
  private static List<String> descriptions(JobInfo job) {
    List<String> lines = new ArrayList<>();
    for (GraphInfo.Operator operator : job.operators()) {
      List<String> own = operator.description().lines().map(VisibleText::of).toList();
      if (!own.isEmpty()) {
        lines.addAll(List.of("", operator.id() + ": " + own.get(0)));
        own.stream().skip(1).forEach(line -> lines.add("  " + line));
      }
    }
    return lines;
  }

  private static List<String> progress(ProgressInfo progress) {
    List<String> lines = new ArrayList<>();
    if (!progress.told().isEmpty()) {
      lines.add("pace: " + progress.told());
    }
    if (progress.time() != null) {
      lines.add("watermark: " + progress.time());
    }
    lines.addAll(JobHealthLines.of(progress));
    return lines;
  }

  private static List<String> upgradeAndScaling(JobInfo job) {
    List<String> lines = new ArrayList<>(UpgradeLines.of(job.upgrade()));
    if (job.scaling() != null) {
      lines.add("scaling: " + job.scaling().reason());
    }
    return lines;
  }

  /**
   * Renders the reason for the job's state. If the reason recommends a command, that command is put
   * on its own line, so that the user can copy it.
   */
  private static List<String> reason(JobInfo job, Look look) {
    String reason = job.reason();
    if (reason.isEmpty()) {
      return List.of();
    }
    if (job.state().equals("RUNNING") && job.failing() == null) {
      // The cluster keeps the reason after the job has recovered. For a running job, the reason
      // therefore describes an earlier problem.
      long at = job.reasonAt();
      return List.of(
          "earlier problem, " + (at > 0 ? look.since(at) : "time unknown") + ": " + reason);
    }
    Optional<Advice> advice = Advice.in(reason);
    String failure = advice.map(Advice::failure).orElse(reason);
    List<String> lines = new ArrayList<>(List.of("reason: " + failure));
    advice.ifPresent(cure -> lines.add(VisibleText.of(cure.purpose() + ": " + cure.command())));
    return lines;
  }

  private static String stop(JobInfo.Stop stop) {
    String how =
        switch (stop.cause()) {
          case "SAVEPOINT" -> "it stops with a savepoint";
          case "DRAIN" -> "it is being drained";
          case "END_OF_INPUT" -> "its input has ended";
          default -> stop.cause();
        };
    return "about to end: " + how + (stop.who().isEmpty() ? "" : ", as " + stop.who() + " asked");
  }

  private static String rescale(JobInfo.Rescale rescale, boolean prepares) {
    List<String> to = new ArrayList<>();
    rescale.operators().forEach((id, parallelism) -> to.add(id + " " + parallelism));
    boolean cut = rescale.phase().equals("CUT");
    String step = cut ? "; waits for a checkpoint to continue from" : "; its tasks are starting";
    return "being rescaled to " + String.join(", ", to) + (prepares ? "" : step);
  }
}
