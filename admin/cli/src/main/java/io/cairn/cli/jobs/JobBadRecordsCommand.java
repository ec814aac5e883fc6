package io.cairn.cli.jobs;

import io.cairn.admin.JobClient;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.BadRecordRule;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.JobStart;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.Confirmation;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.process.ExitCode;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job bad-records}, which overrides what a source or a sink does with
 * records that it cannot handle.
 */
@Command(
    name = "bad-records",
    description = {
      "Set what a source or a sink does with records that it cannot handle.",
      "",
      "The action replaces the one in the job's code, and the job restarts from its",
      "newest checkpoint. The action stays until it is set to 'default', or until the",
      "job is submitted with other code or arguments. With JOB alone, the command",
      "lists what has been set."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job bad-records orders table dead-letter",
      "  cairn job bad-records orders table skip --limit 5000 --yes",
      "  cairn job bad-records orders table default"
    },
    mixinStandardHelpOptions = true)
final class JobBadRecordsCommand implements Callable<Integer> {
  private static final List<String> ACTIONS = List.of("fail", "skip", "dead-letter", "default");

  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private Confirmation confirmation = new Confirmation();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATOR",
      description = "The id of a source or a sink.")
  private @Nullable String operator;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "ACTION",
      description = "fail, skip, dead-letter, or default.")
  private String action = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Fail after N bad records in a row (default: 100).")
  private @Nullable Long limit;

  @Override
  public Integer call() throws InterruptedException {
    String target = AdminOptions.job(job);
    if (operator == null && limit == null) {
      admin.show(spec, admin.askJob(target, JobClient::badRecords), this::table);
      return ExitCode.OK;
    }
    String chosen = action.toLowerCase(Locale.ROOT).replace('_', '-');
    String named = operator;
    if (named == null || !ACTIONS.contains(chosen)) {
      throw new CliException(
          ExitCode.USAGE,
          "give an operator and one of these actions: " + String.join(", ", ACTIONS));
    }
    if (limit != null && limit < 1) {
      throw new CliException(ExitCode.USAGE, "--limit must be 1 or more, but is " + limit);
    }
    OptionalLong most = limit == null ? OptionalLong.empty() : OptionalLong.of(limit);
    String change = "bad records of " + operator + ": " + chosen;
    confirmation.require(spec, "restart " + job + " with " + change + "?");
    Accepted.Job answer =
        admin.askJob(
            target, client -> client.overrideBadRecords(named, chosen.replace('-', '_'), most));
    if (answer.jobId() == 0) {
      admin.show(spec, answer, done -> List.of(change));
      return ExitCode.OK;
    }
    AdminOptions.warn(spec, answer.warnings());
    String id = "job-" + answer.jobId();
    admin.show(spec, answer, begun -> List.of(change, job + " begins again as " + id));
    return JobStart.follow(admin, spec, answer.jobId(), JobStart.LONGEST_RESTORE);
  }

  private List<String> table(List<BadRecordRule> overrides, Look look) {
    if (overrides.isEmpty()) {
      return List.of("nothing is set: the job's code decides about bad records");
    }
    Table table = new Table("OPERATOR", "ACTION", "LIMIT", "SET BY");
    for (BadRecordRule override : overrides) {
      table.row(
          override.operator(),
          override.action().toLowerCase(Locale.ROOT).replace('_', '-'),
          override.limit(),
          override.who());
    }
    return table.lines(look);
  }
}
