package io.cairn.benchmarks.coordinator;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.benchmarks.report.BenchReport;
import io.cairn.benchmarks.report.Contender;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Measures the coordinators with many simulated agents in three zones, and one job of 10,000 tasks:
 * the job's deployment, its checkpoints, the loss of a zone, and the death of the leader. The job
 * is the same for each number of agents, so the results show what grows with the agents alone.
 *
 * <p>The simulated agents share the machine with the coordinators, and a real cluster would spread
 * their work over many machines. Each time is therefore reported with the processor time that the
 * coordinators and the simulated agents used during it. This class is not thread-safe.
 */
final class ManyAgentsBenchmark implements Closeable {
  private static final int TASKS = 10_000;
  private static final int ZONES = 3;
  private static final int CHECKPOINTS = 15;

  /**
   * The number of checkpoints that follow a fault. The job retains fewer, so the checkpoint of its
   * last restart is discarded.
   */
  private static final int FEW_CHECKPOINTS = 4;

  private static final int IDLE_SECONDS = 3;
  private static final long POLL_MILLIS = 50;
  private static final Duration BOUND = Duration.ofMinutes(3);

  /**
   * The agents have this many times the slots that the job needs, so that the job survives the loss
   * of a zone.
   */
  private static final int SLOTS_PER_TASK = 2;

  private final Coordinators cluster;
  private final AdminClient admin;
  private final Fleet fleet;
  private final int agents;
  private final List<Zone> zones = new ArrayList<>();

  /** The measured values by name. The report gives the median of each. */
  private final Map<String, List<Double>> values = new LinkedHashMap<>();

  private long job;

  private ManyAgentsBenchmark(Coordinators cluster, int agents) {
    this.cluster = cluster;
    this.admin = cluster.client().within(BOUND);
    this.fleet = new Fleet(admin);
    this.agents = agents;
    for (int zone = 0; zone < ZONES; zone++) {
      zones.add(new Zone(fleet.watch()));
    }
  }

  /**
   * Measures each number of agents on a new cluster.
   *
   * @param rounds how often the leader is killed, and how often a zone is lost
   */
  static void measure(BenchPlan plan, List<Integer> sizes, int rounds, BenchReport report)
      throws IOException, InterruptedException {
    for (int agents : sizes) {
      System.err.println("  " + agents + " agents");
      try (Coordinators cluster = plan.cluster("agents-" + agents);
          ManyAgentsBenchmark benchmark = new ManyAgentsBenchmark(cluster, agents)) {
        try {
          benchmark.measure(plan.warmup(), rounds);
        } catch (TimeoutException | AdminException e) {
          // If the coordinators cannot cope with this many agents, the report says so as a result.
          System.err.println("    gave up: " + e.getMessage());
          report.setting("gave up with " + agents + " agents", String.valueOf(e.getMessage()));
        }
        System.err.println("    ended sessions: " + benchmark.fleet.watch().reasons());
        benchmark.values.forEach(
            (name, all) -> {
              report.metric("agents" + agents + name, Contender.median(all), null);
              report.detail("agents" + agents + name, all);
            });
      }
    }
  }

  private void measure(Duration warmup, int rounds)
      throws IOException, InterruptedException, TimeoutException {
    var unused = cluster.leader();
    Stopwatch registration = new Stopwatch();
    for (int zone = 0; zone < ZONES; zone++) {
      start(zone);
    }
    fleet.watch().awaitConnected(agents, BOUND.toMillis());
    registration.record("Register", 1);
    Stopwatch deployment = new Stopwatch();
    job = fleet.job("wide", TASKS);
    deployment.record("Deploy", 1);
    for (long end = System.nanoTime() + warmup.toNanos(); System.nanoTime() - end < 0; ) {
      fleet.checkpoint(job);
    }
    checkpoints("Checkpoint", CHECKPOINTS);
    Stopwatch idle = new Stopwatch();
    TimeUnit.SECONDS.sleep(IDLE_SECONDS);
    idle.record("IdleSecond", IDLE_SECONDS);
    count("SessionsLostWithoutFault", fleet.watch().lostSessions());
    for (int round = 0; round < rounds; round++) {
      // The zone is lost first, so that each new leader finds a job that has restarted before.
      loseZone(round % ZONES);
      killLeader();
    }
  }

  private void checkpoints(String name, int count) throws InterruptedException, TimeoutException {
    Stopwatch watch = new Stopwatch();
    for (int i = 0; i < count; i++) {
      fleet.checkpoint(job);
    }
    watch.record(name, count);
  }

  /** Returns the number of agents in a zone. The last zone gets the remainder. */
  private int sizeOf(int zone) {
    return agents / ZONES + (zone == ZONES - 1 ? agents % ZONES : 0);
  }

  private void start(int zone) throws IOException {
    int slots = Math.min(Fleet.SLOTS, SLOTS_PER_TASK * TASKS / agents + 1);
    zones.get(zone).start(zone + 1, sizeOf(zone), slots, cluster.sessions());
  }

  /** Measures the time until all agents have a new session, and until the next checkpoint. */
  private void killLeader() throws IOException, InterruptedException, TimeoutException {
    Coordinators.Leader leader = cluster.leader();
    long attempt = attempt();
    Stopwatch watch = new Stopwatch();
    cluster.kill(leader.index());
    fleet.watch().awaitTermAfter(leader.term(), agents, BOUND.toMillis());
    watch.record("Reconnect", 1);
    awaitRunningAfter(attempt - 1);
    fleet.checkpoint(job);
    watch.record("Failover", 1);
    count("FailoverRestarts", attempt() - attempt);
    checkpoints("NewLeaderCheckpoint", FEW_CHECKPOINTS);
    cluster.restart(leader.index());
    TimeUnit.SECONDS.sleep(IDLE_SECONDS); // The restarted coordinator is still compiling its code.
  }

  /** Measures the time until the job runs on the other zones and has taken a checkpoint. */
  private void loseZone(int zone) throws IOException, InterruptedException, TimeoutException {
    long attempt = attempt();
    int sessionsLost = fleet.watch().lostSessions();
    Stopwatch watch = new Stopwatch();
    zones.get(zone).close();
    awaitRunningAfter(attempt);
    watch.record("ZoneRunning", 1);
    fleet.checkpoint(job);
    watch.record("ZoneCheckpoint", 1);
    count("ZoneRestarts", attempt() - attempt);
    count("ZoneOtherSessionsLost", fleet.watch().lostSessions() - sessionsLost - sizeOf(zone));
    zones.set(zone, new Zone(fleet.watch()));
    start(zone);
    fleet.watch().awaitConnected(agents, BOUND.toMillis());
    for (int i = 0; i < FEW_CHECKPOINTS; i++) {
      fleet.checkpoint(job);
    }
  }

  /**
   * Returns the job's entry in the list of jobs. Unlike the job's details, the entry omits tasks.
   */
  private JobInfo job() throws InterruptedException {
    return admin.jobs().get(0);
  }

  private long attempt() throws InterruptedException {
    return job().attempt();
  }

  private void awaitRunningAfter(long attempt) throws InterruptedException, TimeoutException {
    long end = System.nanoTime() + BOUND.toNanos();
    JobInfo now = job();
    while (now.attempt() <= attempt || !now.state().equals("RUNNING")) {
      if (System.nanoTime() - end > 0) {
        throw new TimeoutException("the job is " + now.state() + " in attempt " + now.attempt());
      }
      Thread.sleep(POLL_MILLIS);
      now = job();
    }
  }

  private void add(String name, double value) {
    values.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
  }

  private void count(String name, long value) {
    add(name, (double) value);
    System.err.printf(Locale.ROOT, "    %-22s %7d%n", name, value);
  }

  /** Measures the elapsed time and the processor time since its creation. */
  private final class Stopwatch {
    private final List<Duration> coordinators = new ArrayList<>();
    private final Duration simulation = ownProcessorTime();
    private final long begunNanos;

    Stopwatch() {
      for (int index = 0; index < Coordinators.REPLICAS; index++) {
        coordinators.add(cluster.process(index).processorTime());
      }
      begunNanos = System.nanoTime();
    }

    /** Prints and keeps the mean times of this many operations. */
    void record(String name, int operations) {
      double millis = (System.nanoTime() - begunNanos) / 1e6 / operations;
      Duration used = Duration.ZERO;
      for (int index = 0; index < Coordinators.REPLICAS; index++) {
        if (cluster.process(index).alive()) {
          used = used.plus(cluster.process(index).processorTime().minus(coordinators.get(index)));
        }
      }
      double cpuMillis = used.toNanos() / 1e6 / operations;
      double ownMillis = ownProcessorTime().minus(simulation).toNanos() / 1e6 / operations;
      add(name + "Ms", millis);
      add(name + "CpuMs", cpuMillis);
      add(name + "AgentsCpuMs", ownMillis);
      System.err.printf(
          Locale.ROOT,
          "    %-22s %,7.0f ms; processor time: coordinators %,7.0f ms, agents %,7.0f ms%n",
          name,
          millis,
          cpuMillis,
          ownMillis);
    }
  }

  private static Duration ownProcessorTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
  }

  @Override
  public void close() throws IOException {
    for (Zone zone : zones) {
      zone.close();
    }
    fleet.close();
  }
}
