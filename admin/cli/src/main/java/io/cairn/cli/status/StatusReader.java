package io.cairn.cli.status;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.client.Majority;
import io.cairn.process.threads.Daemons;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Reads the status of a cluster from the admin API.
 *
 * <p>The requests are linearizable reads, which a majority of the coordinators must confirm. If
 * they take long, they are also sent as stale reads, which one coordinator answers alone. Thus, if
 * they fail for lack of a majority, the stale responses are already there as a fallback.
 */
final class StatusReader implements AutoCloseable {
  /**
   * The maximum number of jobs whose recent checkpoints are read. More jobs would not fit on one
   * screen.
   */
  static final int MAX_DETAILED = 8;

  private static final int RECENT_CHECKPOINTS = 20;

  /** A second list of hundreds of jobs would delay the first. */
  private static final long STALE_AFTER_MILLIS = 1_000;

  private final AdminClient client;
  private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("status"));

  StatusReader(AdminClient client) {
    this.client = client;
  }

  /** The three pending requests whose responses make up a status. */
  private record Asked(
      Future<ClusterInfo> cluster, Future<List<JobInfo>> jobs, Future<HealthInfo> health) {}

  /** The responses to the three requests. */
  private record Answers(ClusterInfo cluster, List<JobInfo> jobs, HealthInfo health) {}

  /**
   * Returns as much of the status as can be read. {@link ClusterStatus#problems} says what is
   * missing.
   *
   * @throws AdminException if no coordinator responds at all
   */
  ClusterStatus read() throws InterruptedException {
    Asked confirmed = ask(client);
    CountDownLatch refused = new CountDownLatch(1);
    Future<Asked> known =
        threads.submit(
            () -> {
              boolean unused = refused.await(STALE_AFTER_MILLIS, TimeUnit.MILLISECONDS);
              return ask(client.stale());
            });
    Future<List<AgentInfo>> agents = threads.submit(client::agents);
    List<String> problems = new ArrayList<>();
    Answers answers;
    AdminClient reader = client;
    try {
      answers = answers(confirmed);
    } catch (AdminException noMajority) {
      refused.countDown();
      reader = client.stale();
      answers = alone(result(known), noMajority);
      problems.add(
          (Majority.answers(answers.health().members())
                  ? "a majority is too busy to confirm this status: "
                  : "no majority confirms this status: ")
              + answers.cluster().id()
              + "'s local view may be out of date");
    }
    List<ReportedAlarm> alarms = new ArrayList<>(ReportedAlarm.of(answers.health()));
    if (!problems.isEmpty() && alarms.stream().noneMatch(ReportedAlarm::isCritical)) {
      alarms.add(
          0,
          Majority.answers(answers.health().members())
              ? ReportedAlarm.busy()
              : ReportedAlarm.noMajority());
    }
    List<ClusterStatus.JobCheckpoints> recent = recent(answers.jobs(), alarms, reader, problems);
    return new ClusterStatus(
        answers.cluster(),
        answers.health().members(),
        alarms,
        answers.jobs(),
        recent,
        problems,
        problems.isEmpty() ? releases(agents) : Map.of());
  }

  /** Only a leader knows the agents' releases, and a status is useful without them. */
  private static Map<String, String> releases(Future<List<AgentInfo>> agents)
      throws InterruptedException {
    try {
      Map<String, String> releases = new TreeMap<>();
      for (AgentInfo agent : result(agents)) {
        if (!agent.release().isEmpty() && !Set.of("LOST", "STOPPED").contains(agent.state())) {
          releases.put(agent.id(), agent.release());
        }
      }
      return releases;
    } catch (AdminException noLeader) {
      return Map.of();
    }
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

  private Asked ask(AdminClient reader) {
    return new Asked(
        threads.submit(reader::cluster),
        threads.submit(reader::jobs),
        threads.submit(reader::health));
  }

  /**
   * Waits for the responses. The health request is awaited first, because it fails at once in some
   * cases in which the other requests keep retrying.
   */
  private static Answers answers(Asked asked) throws InterruptedException {
    HealthInfo health = result(asked.health());
    return new Answers(result(asked.cluster()), result(asked.jobs()), health);
  }

  /**
   * Reads the recent checkpoints of the jobs that have not ended. Jobs with an alarm come first.
   */
  private List<ClusterStatus.JobCheckpoints> recent(
      List<JobInfo> jobs, List<ReportedAlarm> alarms, AdminClient reader, List<String> problems)
      throws InterruptedException {
    List<JobInfo> living = new ArrayList<>();
    for (JobInfo job : jobs) {
      if (!job.hasEnded()) {
        living.add(job);
      }
    }
    living.sort(Comparator.comparing(job -> !isConcerned(job, alarms)));
    List<JobInfo> shown = living.subList(0, Math.min(living.size(), MAX_DETAILED));
    List<Future<CheckpointHistory>> asked = new ArrayList<>();
    for (JobInfo job : shown) {
      asked.add(threads.submit(() -> reader.job(job.id()).checkpoints(RECENT_CHECKPOINTS)));
    }
    List<ClusterStatus.JobCheckpoints> recent = new ArrayList<>();
    for (int i = 0; i < asked.size(); i++) {
      try {
        recent.add(
            new ClusterStatus.JobCheckpoints(shown.get(i), result(asked.get(i)).checkpoints()));
      } catch (AdminException failure) {
        problems.add(String.valueOf(failure.getMessage()));
      }
    }
    return recent;
  }

  static boolean isConcerned(JobInfo job, List<ReportedAlarm> alarms) {
    String name = job.name();
    return alarms.stream().anyMatch(alarm -> alarm.concerns(name));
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
