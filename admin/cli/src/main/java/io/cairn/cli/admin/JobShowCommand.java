package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.process.Advice;
import io.cairn.process.ExitCode;
import io.cairn.process.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
      "For a job with standbys, a second table says where each standby is, and whether it is"
          + " in step. The line 'move' shows the copying before a drain or a rescale."
    },
    footer = {"", "Example:  cairn job show word-count"},
    mixinStandardHelpOptions = true)
final class JobShowCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Override
  public Integer call() throws InterruptedException {
    String path = AdminOptions.ofJob(job, "");
    admin.show(spec, admin.ask(client -> JobProgress.with(client, path)), JobShowCommand::lines);
    return ExitCode.OK;
  }

  /**
   * Returns a summary such as {@code job-7 word-count is RUNNING in attempt 2: lines 4, count 4,
   * write 4}. The attempt number grows with each restart of the job. The list after the colon gives
   * each operator's name and parallelism.
   */
  static String summary(JsonNode job) {
    List<String> operators = new ArrayList<>();
    for (JsonNode operator : job.path("operators")) {
      operators.add(operator.path("id").asText() + " " + operator.path("parallelism").asInt());
    }
    return "job-"
        + job.path("id").asLong()
        + " "
        + job.path("name").asText()
        + " is "
        + job.path("state").asText()
        + " in attempt "
        + job.path("attempt").asLong()
        + ": "
        + String.join(", ", operators);
  }

  private static List<String> lines(JsonNode job, Look look) {
    List<String> lines = new ArrayList<>(List.of(summary(job)));
    if (job.path("since").isNumber()) {
      lines.add(job.path("state").asText() + " since " + look.since(job.path("since").asLong()));
    }
    lines.addAll(reason(job, look));
    String lack = job.path("waitsFor").asText("");
    if (!lack.isEmpty()) {
      lines.add("waits: " + lack);
    }
    JsonNode origin = job.path("origin");
    if (!origin.isMissingNode()) {
      lines.add(
          "began from checkpoint "
              + origin.path("checkpointId").asLong()
              + " of job-"
              + origin.path("jobId").asLong());
    }
    JsonNode rescale = job.path("rescale");
    if (!rescale.isMissingNode()) {
      lines.add(rescale(rescale, job.has("move")));
    }
    lines.addAll(upgradeAndScaling(job));
    lines.addAll(CopyLines.of(job));
    JsonNode counts = job.path("counts");
    lines.add(
        "checkpoints: "
            + counts.path("completed").asLong()
            + " completed (last "
            + job.path("lastCompleted").asLong()
            + "), "
            + counts.path("aborted").asLong()
            + " aborted, "
            + counts.path("inProgress").asInt()
            + " in progress; periodic "
            + job.path("checkpointing").asText());
    String pace = job.path("pace").path("reason").asText("");
    if (!pace.isEmpty()) {
      lines.add(pace);
    }
    String message = job.path("movement").path("told").asText("");
    if (!message.isEmpty()) {
      lines.add("pace: " + message);
    }
    String time = job.path("movement").path("time").asText("");
    if (!time.isEmpty()) {
      lines.add("watermark: " + time);
    }
    lines.addAll(JobHealthLines.of(job.path("movement")));
    lines.add("");
    JsonNode placement = job.path("placement");
    if (placement.isEmpty()) {
      lines.add("no tasks are placed");
      return lines;
    }
    JobProgress.table(placement, job.path("movement"), look).forEach(lines::add);
    lines.addAll(CopyLines.table(job.path("standby"), look));
    return lines;
  }

  private static List<String> upgradeAndScaling(JsonNode job) {
    List<String> lines = new ArrayList<>(upgrade(job.path("upgrade")));
    if (job.has("scaling")) {
      lines.add("scaling: " + job.at("/scaling/reason").asText());
    }
    return lines;
  }

  /**
   * Renders the job's newest upgrade, such as {@code upgrade 2 by ada: DONE, cut at checkpoint 41}.
   */
  private static List<String> upgrade(JsonNode upgrade) {
    if (upgrade.isMissingNode()) {
      return List.of();
    }
    String line =
        "upgrade "
            + upgrade.path("id").asLong()
            + " by "
            + upgrade.path("who").asText()
            + ": "
            + upgrade.path("status").asText()
            + (upgrade.has("cut") ? ", cut at checkpoint " + upgrade.path("cut").asLong() : "");
    String reason = upgrade.path("reason").asText();
    return reason.isEmpty() ? List.of(line) : List.of(line, "not upgraded: " + reason);
  }

  /**
   * Renders the reason for the job's state. If the reason recommends a command, that command is put
   * on its own line, so that the user can copy it.
   */
  private static List<String> reason(JsonNode job, Look look) {
    String reason = job.path("reason").asText("");
    if (reason.isEmpty()) {
      return List.of();
    }
    if (job.path("state").asText().equals("RUNNING")) {
      // The cluster keeps the reason after the job has recovered. For a running job, the reason
      // therefore describes an earlier problem.
      long at = job.path("reasonAt").asLong();
      return List.of(
          "earlier problem, " + (at > 0 ? look.since(at) : "time unknown") + ": " + reason);
    }
    Optional<Advice> advice = Advice.in(reason);
    String failure = advice.map(Advice::failure).orElse(reason);
    List<String> lines = new ArrayList<>(List.of("reason: " + failure));
    advice.ifPresent(cure -> lines.add(VisibleText.of(cure.purpose() + ": " + cure.command())));
    return lines;
  }

  private static String rescale(JsonNode rescale, boolean prepares) {
    List<String> to = new ArrayList<>();
    for (Map.Entry<String, JsonNode> operator : rescale.path("operators").properties()) {
      to.add(operator.getKey() + " " + operator.getValue().asInt());
    }
    boolean cut = rescale.path("phase").asText().equals("CUT");
    String step = cut ? "; waits for a checkpoint to continue from" : "; its tasks are starting";
    return "being rescaled to " + String.join(", ", to) + (prepares ? "" : step);
  }
}
