package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminException;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.cli.admin.JobChange.Action;
import io.cairn.process.ExitCode;
import io.cairn.process.VisibleText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Makes the cluster run a wanted job: it plans the change, has it checked, requests it and waits
 * for its end. The command keeps no state of its own, so after an interruption it can simply be run
 * again. It then first waits for the change that is in progress.
 */
final class JobApplication {
  /** The command waits this much longer than the cluster, which then has a reason to report. */
  private static final int GRACE_SECONDS = 30;

  private final AdminOptions admin;
  private final CommandSpec spec;
  private final ApplyOptions options;
  private final PatientClient client;
  private final ChangeWatch watch;

  JobApplication(AdminOptions admin, CommandSpec spec, ApplyOptions options) {
    this.admin = admin;
    this.spec = spec;
    this.options = options;
    this.client = new PatientClient(admin.client());
    this.watch =
        new ChangeWatch(
            client, options.timeoutSeconds() + GRACE_SECONDS, CopyWatch.standardError(spec));
  }

  /**
   * Applies a job, and returns the command's exit code.
   *
   * @param path the API path of the job, which need not exist
   * @param wish returns the wanted job. It gets the job at that path, or null if there is none.
   * @throws CliException if a check fails, or the cluster refuses or takes back the change
   */
  int run(String path, Function<@Nullable DeployedJob, WantedJob> wish)
      throws InterruptedException {
    try {
      JsonNode found = find(path);
      boolean joins = found != null && ChangeWatch.isChanging(found);
      JsonNode job = found != null && joins ? watch.settled(DeployedJob.pathOf(found)) : found;
      DeployedJob old = job == null ? null : DeployedJob.read(client, job);
      WantedJob wanted = wish.apply(old);
      JobChange change =
          new JobPlanning(client, wanted, old).change(!options.dropState().isEmpty());
      if (found != null && job != null && isUpgradeTo(found, change) && !options.dryRun()) {
        requireDone(job); // This is the outcome of the interrupted command.
      }
      apply(wanted.name(), old, change);
      return ExitCode.OK;
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    } catch (JobDefinitionException | IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  /** This first request is not repeated, so that a wrong address is reported at once. */
  private @Nullable JsonNode find(String path) throws InterruptedException {
    try {
      return client.client().get(path);
    } catch (AdminException e) {
      if (e.isNotFound()) {
        return null;
      }
      throw e;
    }
  }

  /** Returns whether the job was being upgraded to the wanted jar, and still has another jar. */
  private static boolean isUpgradeTo(JsonNode job, JobChange change) {
    String jar = change.version().jarSha256();
    return ChangeWatch.isUpgrading(job)
        && job.at("/upgrade/newJarSha256").asText().equals(jar)
        && !job.at("/upgrade/oldJarSha256").asText().equals(jar);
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
        upgrade(DeployedJob.pathOf(old.job()), body(name, change), result);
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
          case SUBMIT -> old == null ? "submit" : "submit, continuing job-" + old.job().path("id");
          default -> action.word();
        };
    if (verb.isEmpty()) {
      return "nothing to do" + (old == null ? "" : "; it is " + old.job().path("state").asText());
    }
    return options.dryRun() ? "would " + verb : verb;
  }

  private void check(String name, JobChange change, ObjectNode result) throws InterruptedException {
    JsonNode answer;
    try {
      answer = client.post("checks", body(name, change));
    } catch (AdminException e) {
      throw PatientClient.explained(e);
    }
    result.set("checks", answer.path("operators"));
    List<String> lines = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    for (JsonNode operator : answer.path("operators")) {
      String id = operator.path("operator").asText();
      String outcome = operator.path("result").asText();
      String word =
          Map.of("PASSED", "checked", "SKIPPED", "not checked").getOrDefault(outcome, outcome);
      lines.add("  %-12s%s: %s".formatted(word, id, operator.path("detail").asText()));
      if (outcome.equals("FAILED")) {
        failed.add(id);
      }
    }
    say(lines);
    if (!failed.isEmpty()) {
      throw new CliException(
          ExitCode.FAILED,
          "the check of %s failed, so nothing was changed; correct that, or give --no-check"
              .formatted(String.join(", ", failed)));
    }
  }

  /** Returns the body of a submission, which is also that of a check and of an upgrade. */
  private ObjectNode body(String name, JobChange change) {
    ObjectNode body = change.version().into(RequestBodies.plain().put("name", name));
    body.set("graph", change.graph());
    change.settings().forEach(body.putObject("policy")::put);
    options.dropState().forEach(body.putObject("restore").putArray("dropState")::add);
    return body;
  }

  private void submit(String name, JobChange change, ObjectNode result)
      throws InterruptedException {
    long id = client.post("jobs", body(name, change)).path("jobId").asLong();
    result.put("jobId", id);
    if (options.waits()) {
      int unused = JobStart.follow(admin, spec, "job-" + id, JobStart.LONGEST_RESTORE);
    }
  }

  private void upgrade(String path, ObjectNode body, ObjectNode result)
      throws InterruptedException {
    body.setAll(RequestBodies.byPerson().put("timeoutMillis", options.timeoutSeconds() * 1_000L));
    long id = client.post(path + "/upgrade", body).path("id").asLong();
    result.putObject("upgrade").put("id", id);
    if (!options.waits()) {
      say(List.of("upgrade " + id + " has begun; 'cairn job show' has its state"));
      return;
    }
    JsonNode job = watch.upgraded(path, id);
    if (job.at("/upgrade/id").asLong() != id) {
      throw new CliException(
          ExitCode.FAILED,
          "upgrade " + id + " has ended, and somebody has begun another; see 'cairn job show'");
    }
    result.set("upgrade", job.path("upgrade"));
    requireDone(job);
    say(List.of("upgrade " + id + " is done: the new version has completed a checkpoint"));
  }

  private static void requireDone(JsonNode job) {
    if (!job.at("/upgrade/status").asText().equals("DONE")) {
      throw new CliException(
          ExitCode.FAILED,
          "upgrade %s was rolled back%s: %s"
              .formatted(
                  job.at("/upgrade/id"),
                  DeployedJob.hasEnded(job) ? "" : ", and the old version goes on",
                  job.at("/upgrade/reason").asText()));
    }
  }

  /** Changes the settings, and then the parallelism. */
  private void adjust(JsonNode before, JobChange change) throws InterruptedException {
    String path = DeployedJob.pathOf(before);
    if (!change.settings().isEmpty()) {
      ObjectNode body = RequestBodies.byPerson();
      change.settings().forEach(body.putObject("settings")::put);
      var unused = client.post(path + "/settings", body);
      say(List.of("the settings are changed"));
    }
    if (change.action() != Action.RESCALE) {
      return;
    }
    ObjectNode body = RequestBodies.byPerson();
    Map<String, Integer> wanted = WantedParallelism.of(change.graph());
    Map<String, Integer> changed = new TreeMap<>(wanted);
    changed.entrySet().removeAll(WantedParallelism.of(before).entrySet());
    changed.forEach(body.putObject("operators")::put);
    var unused = client.post(path + "/rescale", body);
    if (options.waits()) {
      JsonNode job = watch.settled(path);
      if (!WantedParallelism.of(job).equals(wanted)) {
        throw new CliException(
            ExitCode.FAILED, "the job keeps its old parallelism: " + job.path("reason").asText());
      }
      say(List.of(JobShowCommand.summary(job)));
    }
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
