package io.cairn.cli.jobs;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn savepoint}, which creates, lists and deletes savepoints. */
@Command(
    name = "savepoint",
    description = {
      "Take, list and delete savepoints.",
      "",
      "A savepoint is a self-contained checkpoint that is kept until you delete it."
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
public final class SavepointCommand implements Runnable {
  private static final String ONLY_STATE =
      "savepoint %s is the only state from which %s can continue. Without it, the job starts only"
          + " with --older or --fresh, and repeats output";

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "create",
      description = "Take a savepoint of a running job. The job keeps running.",
      footer = {"", "Example:  cairn savepoint create word-count before-upgrade"},
      mixinStandardHelpOptions = true)
  int create(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job,
      @Parameters(
              index = "1",
              paramLabel = "NAME",
              arity = "0..1",
              description =
                  "The savepoint's name: lower-case letters, digits and '-' (default:"
                      + " savepoint-ID).")
          @Nullable String name,
      @Mixin OutcomeOption outcome)
      throws InterruptedException {
    Accepted.Checkpoint answer =
        admin.askJob(job, client -> client.createSavepoint(name == null ? "" : name));
    return outcome.show(
        admin,
        spec,
        answer,
        answer.operationId(),
        List.of(
            "savepoint "
                + (name != null ? name : "savepoint-" + answer.checkpointId())
                + " of "
                + job
                + " is being taken as checkpoint "
                + answer.checkpointId(),
            "see 'cairn savepoint list " + job + "'"));
  }

  @Command(
      name = "list",
      description = {
        "List the savepoints of a running or ended job, newest first.",
        "",
        "A name lists the savepoints of all jobs that have had it, and an id only those of that"
            + " job. If several have a savepoint of the same name, commands take the newest."
      },
      footer = {
        "",
        "Examples:",
        "  cairn savepoint list word-count",
        "  cairn savepoint list word-count -o wide    # with the paths"
      },
      mixinStandardHelpOptions = true)
  int list(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job)
      throws InterruptedException {
    admin.show(
        spec,
        admin.askJob(job, JobClient::savepoints),
        (answer, look) ->
            answer.isEmpty() ? List.of("no savepoints of " + job) : table(answer, look));
    return ExitCode.OK;
  }

  @Command(
      name = "delete",
      description = "Delete a savepoint and its files permanently.",
      footer = {"", "Example:  cairn savepoint delete word-count before-upgrade --yes"},
      mixinStandardHelpOptions = true)
  int delete(
      @Mixin AdminOptions admin,
      @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
          String job,
      @Parameters(
              index = "1",
              paramLabel = "NAME",
              description = "The savepoint's name, as 'savepoint list' shows it.")
          String name,
      @Mixin Confirmation confirmation)
      throws InterruptedException {
    String savepoint = AdminOptions.segment("savepoint", name);
    Optional<SavepointInfo> listed = admin.askJob(job, client -> client.savepoint(savepoint));
    List<String> warnings =
        listed.stream()
            .flatMap(found -> found.neededBy().stream())
            .map(needing -> ONLY_STATE.formatted(name, needing))
            .toList();
    AdminOptions.warn(spec, warnings);
    confirmation.require(
        spec, "Delete savepoint " + name + " of " + job + " and its files, for good?");
    // Several jobs of the name may have such a savepoint. Only the one that was checked may go.
    long owner = listed.map(SavepointInfo::jobId).orElse(0L);
    admin.show(
        spec,
        admin.askJob(owner == 0 ? job : "id:" + owner, client -> client.deleteSavepoint(savepoint)),
        answer -> List.of("savepoint " + name + " of " + job + " is deleted"));
    return ExitCode.OK;
  }

  private static List<String> table(List<SavepointInfo> savepoints, Look look) {
    Table table =
        new Table(
            "NAME",
            "STATE",
            "REQUESTED",
            "ACKS",
            "TIME",
            "SIZE",
            "BY",
            savepoints.get(0).jobId() == 0 ? "+JOB" : "JOB",
            "+NEEDED BY",
            "+CHECKPOINT",
            "+KIND",
            "+PATH");
    for (SavepointInfo savepoint : savepoints) {
      table.row(
          savepoint.name(),
          savepoint.state(),
          look.ago(savepoint.requestedAt()),
          savepoint.acks() + "/" + savepoint.tasks(),
          Words.millis(savepoint.durationMillis()),
          Words.bytes(savepoint.stateBytes()),
          savepoint.who(),
          savepoint.jobId() == 0 ? "" : "job-" + savepoint.jobId(),
          String.join(",", savepoint.neededBy()),
          savepoint.checkpointId(),
          savepoint.kind(),
          savepoint.path());
    }
    return table.lines(look);
  }
}
