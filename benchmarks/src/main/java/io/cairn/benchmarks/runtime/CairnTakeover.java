package io.cairn.benchmarks.runtime;

import io.cairn.admin.Answers;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.agent.Directories;
import io.cairn.agent.GraphJson;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.benchmarks.takeover.LimitedFileSystem;
import io.cairn.benchmarks.takeover.TakeoverJob;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Runs the job of the benchmark {@code takeover} on Cairn. Apart from its checkpoint interval and
 * its standby copies, the job has the default settings. This class is not thread-safe.
 */
final class CairnTakeover implements TakeoverCluster {
  private static final int SLOTS = 8;
  private static final int POLL_MILLIS = 200;

  /** The short lease counts as in force when the leader's lease is at most this much longer. */
  private static final double LEASE_TOLERANCE = 1.1;

  private static final String SPARE = "a" + WORKERS;

  private final MeasuredCluster cluster;
  private final Zones surroundings;
  private final TakeoverRun run;
  private final boolean phases;
  private boolean standbys;

  /** The job's attempt before the latest fault. */
  private long attempt;

  /** Gives each agent its own loopback address, and so its own zone. */
  private static final class Zones extends Loopback {
    private final Path bandwidthFile;
    private final List<String> coordinatorSettings;
    private boolean shortLease;

    Zones(Path bandwidthFile, List<String> coordinatorSettings) {
      this.bandwidthFile = bandwidthFile;
      this.coordinatorSettings = coordinatorSettings;
    }

    @Override
    public Address ofAgent(String id) {
      HostPort address = new HostPort("127.0.0." + id.substring(1), 0);
      return new Address(address, address);
    }

    @Override
    public String settings() {
      StringBuilder yaml = new StringBuilder("hadoop:\n");
      LimitedFileSystem.settings(bandwidthFile)
          .forEach((key, value) -> yaml.append("  %s: \"%s\"\n".formatted(key, value)));
      return yaml.toString();
    }

    @Override
    public String patience() {
      String lease = shortLease ? "shortestAgentLeaseMillis: " + SHORT_LEASE_MILLIS + "\n" : "";
      return lease + String.join("\n", coordinatorSettings) + "\n";
    }
  }

  private CairnTakeover(
      MeasuredCluster cluster, Zones surroundings, TakeoverRun run, boolean phases) {
    this.cluster = cluster;
    this.surroundings = surroundings;
    this.run = run;
    this.phases = phases;
  }

  /** Starts the cluster, without a job. */
  static CairnTakeover start(TakeoverRun run, TakeoverOptions options, RuntimeSettings settings)
      throws IOException, InterruptedException {
    ClusterPlan plan =
        ClusterPlan.small("cairn-bench", ClusterPlan.Store.FILE, options.keep)
            .withCoordinators(ids("c", options.coordinators))
            .withAgents(ids("a", WORKERS), SLOTS, settings.agentJvm());
    Zones zones = new Zones(run.bandwidthFile(), options.coordinatorSettings);
    MeasuredCluster cluster =
        MeasuredCluster.startOn(LimitedFileSystem.uriOf(run.store()), plan, zones);
    if (options.keep) {
      TakeoverRun.say("kept: %s", cluster.processes().directory());
    }
    return new CairnTakeover(cluster, zones, run, options.phases);
  }

  private static List<String> ids(String prefix, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> prefix + number).toList();
  }

  /** Submits the job without standby copies, and waits until its state is full. */
  void fill() throws IOException, InterruptedException {
    // The spare agent is drained during the submission, because it would otherwise get a task.
    drain(SPARE);
    cluster.submit(
        TakeoverJob.class,
        TakeoverJob.arguments(run.workload(), run.tasks(), run.sink()),
        JobSubmission.Policy.every(INTERVAL_MILLIS));
    run.awaitFilled();
    undrain(SPARE);
  }

  /** Switches the job's standby copies on or off. */
  void standbys(boolean on) throws InterruptedException {
    if (on != standbys) {
      cluster.job().set("standbyCopies", on ? 1 : 0);
      standbys = on;
    }
  }

  /** Selects the short lease or the default one. A change restarts the coordinators. */
  void shortLease(boolean on) throws IOException, InterruptedException {
    if (on == surroundings.shortLease) {
      return;
    }
    surroundings.shortLease = on;
    LocalCluster processes = cluster.processes();
    processes.coordinators().forEach(processes::kill);
    processes.coordinators().forEach(processes::restart);
    await(
        "a new leader",
        () ->
            processes.coordinators().stream().allMatch(processes::ready)
                && !cluster.leader().isEmpty());
    if (on) {
      // The simultaneous start of all coordinators delays messages, which lengthens the lease.
      await("the lease to shrink", this::hasShortLease);
    }
  }

  private boolean hasShortLease() throws IOException, InterruptedException {
    double millis = 1e3 * cluster.leaderGauge("cairn_sessions_lease_seconds");
    return millis > 0 && millis <= LEASE_TOLERANCE * SHORT_LEASE_MILLIS;
  }

  void drain(String agent) throws InterruptedException {
    cluster.admin().drainAgent(agent);
  }

  private void undrain(String agent) throws InterruptedException {
    cluster.admin().undrainAgent(agent);
  }

  /** Changes the number of keyed tasks, and of the sinks that are chained to them. */
  void rescale(int tasks) throws InterruptedException {
    cluster.job().client().rescale(Map.of(TakeoverJob.KEYED, tasks, TakeoverJob.SINK, tasks));
  }

  /** Upgrades the job to a jar that no agent has yet, and returns a description of that. */
  String upgrade() throws IOException, InterruptedException {
    Path scratch = Files.createTempDirectory(run.directory(), "version");
    Path marker = Files.createDirectory(scratch.resolve("marker"));
    Files.writeString(marker.resolve("version"), scratch.toString());
    List<Path> places = List.of(JobJar.of(TakeoverJob.class, scratch), marker);
    Path jar = JobJar.pack(scratch.resolve("new.jar"), places);
    Map<String, String> arguments = TakeoverJob.arguments(run.workload(), run.tasks(), run.sink());
    JobDefinition job = JobDefinition.of(new TakeoverJob(), JobArguments.of(arguments));
    JobCode code =
        new JobCode(
            cluster.admin().uploadJar(jar).sha256(),
            TakeoverJob.class.getName(),
            arguments,
            List.of());
    GraphInfo graph = Answers.read(GraphJson.of(job.plan()), GraphInfo.class);
    JobRequest version =
        new JobRequest(MeasuredCluster.NAME, code, graph, Map.of(), Restore.CONTINUE);
    return "upgrade " + cluster.job().client().upgrade(version, Duration.ofMinutes(2)).id();
  }

  /** Fails unless the last upgrade is done. A rollback restarts the tasks too. */
  void requireUpgraded() throws IOException, InterruptedException {
    JobInfo.Upgrade upgrade = job().upgrade();
    if (upgrade == null || !upgrade.status().equals("DONE")) {
      throw new IOException("the upgrade is not done: " + upgrade);
    }
  }

  MeasuredCluster measured() {
    return cluster;
  }

  private JobInfo job() throws InterruptedException {
    return cluster.job().info();
  }

  private AgentInfo agent(String id) throws InterruptedException {
    return cluster
        .admin()
        .agent(id)
        .orElseThrow(() -> new IllegalStateException("the cluster has no agent " + id));
  }

  @Override
  public void awaitReady() throws IOException, InterruptedException {
    await(
        standbys ? "the standby copies to be in step" : "the job to run",
        () -> {
          JobInfo job = job();
          attempt = job.attempt();
          return job.state().equals("RUNNING")
              && (!standbys || (job.standby() != null && job.standby().inStep()));
        });
  }

  @Override
  public Victim victim() throws InterruptedException {
    Map<String, List<String>> tasks = new TreeMap<>();
    for (JobInfo.Task task : job().placement()) {
      String operator = task.operator();
      if (!operator.equals(TakeoverJob.SINK)) {
        tasks
            .computeIfAbsent(task.agent(), agent -> new ArrayList<>())
            .add(operator + "/" + task.instance());
      }
    }
    Map.Entry<String, List<String>> chosen =
        tasks.entrySet().stream()
            .filter(agent -> !agent.getValue().equals(List.of(TakeoverJob.SOURCE + "/0")))
            .min(Comparator.comparingInt(agent -> agent.getValue().size()))
            .orElseThrow();
    return new Victim(
        cluster.processes().child(chosen.getKey()), String.join(" and ", chosen.getValue()));
  }

  @Override
  public void explain(long fromMillis, long toMillis) throws IOException, InterruptedException {
    long attempts = job().attempt() - attempt;
    if (attempts > 1) {
      TakeoverRun.say("  this took %d attempts", attempts);
    }
    if (phases) {
      HistoryTimeline.of(cluster.processes(), fromMillis, toMillis).forEach(System.err::println);
    }
  }

  @Override
  public void replace(Victim victim) throws IOException, InterruptedException {
    String id = victim.process().name();
    LocalCluster processes = cluster.processes();
    long incarnation = agent(id).incarnation();
    processes.kill(id);
    Directories.delete(processes.dataDir(id));
    processes.restart(id);
    await(id + " to register", () -> processes.ready(id) && agent(id).incarnation() > incarnation);
    if (agent(id).drain() != null) {
      undrain(id);
    }
  }

  private void await(String what, MeasuredCluster.Condition condition)
      throws IOException, InterruptedException {
    cluster.await(what, POLL_MILLIS, condition, run.bound().toSeconds());
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }
}
