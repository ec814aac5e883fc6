package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.process.ExitCode;
import io.cairn.protocol.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A set of job files that are applied together. Each job that is applied with {@code --prune} gets
 * the list's number as a setting. The replicated log therefore knows which jobs are on the list,
 * and no job that somebody has submitted by hand is ever stopped.
 */
final class JobList {
  private static final long POLL_MILLIS = 500;

  private final PatientClient client;
  private final Duration timeout;

  JobList(PatientClient client, Duration timeout) {
    this.client = client;
    this.timeout = timeout;
  }

  /**
   * Reads job files, and the YAML files in directories. All are read before any is applied, so that
   * a mistake in one changes nothing.
   */
  static List<WantedJob> read(List<Path> named) {
    Map<String, Path> files = new HashMap<>();
    List<WantedJob> jobs = new ArrayList<>();
    for (Path path : named) {
      for (Path file : Files.isDirectory(path) ? filesIn(path) : List.of(path)) {
        WantedJob job = WantedJob.read(file);
        Path other = files.put(job.name(), file);
        if (other != null) {
          throw new CliException(
              ExitCode.USAGE,
              "%s and %s both describe the job %s; give one another name"
                  .formatted(other, file, job.name()));
        }
        jobs.add(job);
      }
    }
    return jobs;
  }

  private static List<Path> filesIn(Path directory) {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> String.valueOf(file.getFileName()).matches("(?i)[^.].*\\.ya?ml"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, directory + " cannot be listed: " + e, e);
    }
  }

  /** Waits until the cluster has so many agents, and can store all that a job file may say. */
  void awaitAgents(int agents) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    for (String lack = lack(agents); !lack.isEmpty(); lack = lack(agents)) {
      if (System.nanoTime() - deadline > 0) {
        throw new CliException(
            ExitCode.FAILED,
            "the cluster is not ready after " + timeout.toSeconds() + " s: " + lack);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private String lack(int wanted) throws InterruptedException {
    JsonNode cluster;
    try {
      cluster = client.client().get("cluster");
    } catch (AdminException e) {
      if (e.isRefusal()) {
        throw e;
      }
      return String.valueOf(e.getMessage());
    }
    int registered = 0;
    for (JsonNode agent : cluster.path("agents")) {
      registered += agent.path("state").asText().equals("REGISTERED") ? 1 : 0;
    }
    if (registered < wanted) {
      return registered + " of " + wanted + " agents are registered";
    }
    return cluster.path("formatLevel").asInt() < FormatLevel.NEWEST
        ? "not all its processes run this release"
        : "";
  }

  /** Returns the jobs that belong to the list and have not ended, but have no file any more. */
  List<JsonNode> takenOff(int list, List<WantedJob> wanted) throws InterruptedException {
    Set<String> names = wanted.stream().map(WantedJob::name).collect(Collectors.toSet());
    List<JsonNode> found = new ArrayList<>();
    for (JsonNode job : client.get("jobs").path("jobs")) {
      if (!DeployedJob.hasEnded(job) && !names.contains(job.path("name").asText())) {
        JsonNode settings =
            client.get(DeployedJob.pathOf(job) + "/settings?limit=1").path("settings");
        if (settings.path(Setting.JOB_LIST.shown()).asInt() == list) {
          found.add(job);
        }
      }
    }
    return found;
  }

  /** Stops a job with a savepoint. If {@code waits} is set, this returns when the job has ended. */
  void stop(JsonNode job, boolean waits) throws InterruptedException {
    String path = DeployedJob.pathOf(job);
    if (!job.path("state").asText().equals("STOPPING")) {
      var unused = client.post(path + "/stop", RequestBodies.byPerson().put("mode", "savepoint"));
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    while (waits) {
      JsonNode now = client.get(path);
      String state = now.path("state").asText();
      if (state.equals("FINISHED")) {
        return;
      }
      if (DeployedJob.hasEnded(now) || System.nanoTime() - deadline > 0) {
        throw new CliException(
            ExitCode.FAILED,
            "it has not stopped with a savepoint, and is " + state + "; see 'cairn job show'");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
