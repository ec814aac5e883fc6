package io.cairn.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.cli.admin.Majority;
import io.cairn.process.Daemons;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Reads the status of a cluster from the admin API.
 *
 * <p>Each request is sent in two forms at the same time. One is a linearizable read, which a
 * majority of the coordinators must confirm. The other is a stale read, which one coordinator
 * answers alone. Thus, if the linearizable read fails for lack of a majority, the stale response is
 * already there as a fallback.
 */
final class StatusReader implements AutoCloseable {
  /**
   * The maximum number of jobs whose recent checkpoints are read. More jobs would not fit on one
   * screen.
   */
  static final int MAX_DETAILED = 8;

  private static final int RECENT_CHECKPOINTS = 20;
  private static final String STALE = "consistency=stale";
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "CANCELLED");

  private final AdminClient client;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("status"));

  StatusReader(AdminClient client) {
    this.client = client;
  }

  /** The three pending requests whose responses make up a status. */
  private record Asked(Future<JsonNode> cluster, Future<JsonNode> jobs, Future<JsonNode> health) {}

  /** The responses to the three requests. */
  private record Answers(JsonNode cluster, JsonNode jobs, JsonNode health) {}

  /**
   * Returns as much of the status as can be read. {@link ClusterStatus#problems} says what is
   * missing.
   *
   * @throws AdminException if no coordinator responds at all
   */
  ClusterStatus read() throws InterruptedException {
    Asked confirmed = ask("");
    Asked known = ask("?" + STALE);
    List<String> problems = new ArrayList<>();
    Answers answers;
    String consistency = "";
    try {
      answers = answers(confirmed);
    } catch (AdminException noMajority) {
      consistency = "&" + STALE;
      answers = alone(known, noMajority);
      problems.add(
          (Majority.answers(answers.health().path("members"))
                  ? "a majority is too busy to confirm this status: "
                  : "no majority confirms this status: ")
              + answers.cluster().path("id").asText()
              + "'s local view may be out of date");
    }
    List<ReportedAlarm> alarms = new ArrayList<>(ReportedAlarm.of(answers.health()));
    if (!problems.isEmpty() && alarms.stream().noneMatch(ReportedAlarm::isCritical)) {
      alarms.add(
          0,
          Majority.answers(answers.health().path("members"))
              ? ReportedAlarm.busy()
              : ReportedAlarm.noMajority());
    }
    List<ClusterStatus.JobCheckpoints> recent =
        recent(answers.jobs().path("jobs"), alarms, consistency, problems);
    return new ClusterStatus(
        answers.cluster(),
        answers.health().path("members"),
        alarms,
        answers.jobs().path("jobs"),
        recent,
        problems);
  }

  /**
   * Returns the responses to the stale reads. If those failed too, throws the error of the
   * linearizable read, because that error is more informative.
   */
  private static Answers alone(Asked known, AdminException noMajority) throws InterruptedException {
    try {
      return answers(known);
    } catch (AdminException nobody) {
      throw noMajority;
    }
  }

  private Asked ask(String consistency) {
    return new Asked(
        get("cluster" + consistency), get("jobs" + consistency), get("health" + consistency));
  }

  /**
   * Waits for the responses. The health request is awaited first, because it fails at once in some
   * cases in which the other requests keep retrying.
   */
  private static Answers answers(Asked asked) throws InterruptedException {
    JsonNode health = result(asked.health());
    return new Answers(result(asked.cluster()), result(asked.jobs()), health);
  }

  /**
   * Reads the recent checkpoints of the jobs that have not ended. Jobs with an alarm come first.
   */
  private List<ClusterStatus.JobCheckpoints> recent(
      JsonNode jobs, List<ReportedAlarm> alarms, String consistency, List<String> problems)
      throws InterruptedException {
    List<JsonNode> living = new ArrayList<>();
    for (JsonNode job : jobs) {
      if (!ENDED.contains(job.path("state").asText())) {
        living.add(job);
      }
    }
    living.sort(Comparator.comparing(job -> !isConcerned(job, alarms)));
    List<JsonNode> shown = living.subList(0, Math.min(living.size(), MAX_DETAILED));
    List<Future<JsonNode>> asked = new ArrayList<>();
    for (JsonNode job : shown) {
      String path = "jobs/" + job.path("id").asLong() + "/checkpoints?limit=" + RECENT_CHECKPOINTS;
      asked.add(get(path + consistency));
    }
    List<ClusterStatus.JobCheckpoints> recent = new ArrayList<>();
    for (int i = 0; i < asked.size(); i++) {
      try {
        recent.add(new ClusterStatus.JobCheckpoints(shown.get(i), result(asked.get(i))));
      } catch (AdminException failure) {
        problems.add(String.valueOf(failure.getMessage()));
      }
    }
    return recent;
  }

  static boolean isConcerned(JsonNode job, List<ReportedAlarm> alarms) {
    String name = job.path("name").asText();
    return alarms.stream().anyMatch(alarm -> alarm.concerns(name));
  }

  private Future<JsonNode> get(String path) {
    Callable<JsonNode> call = () -> client.get(path);
    return threads.submit(call);
  }

  private static <T> T result(Future<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof AdminException known) {
        throw known;
      }
      throw new IllegalStateException(
          "an answer of the admin API was not understood", e.getCause());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
