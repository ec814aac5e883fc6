package io.cairn.chaos.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.SavepointInfo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Looks at the cluster's jobs and agents, checks what must hold at all times, and remembers what
 * the commands and the later checks need. It logs each change of a job. This class is thread-safe.
 */
final class Watch {
  private final Requests requests;
  private final Findings findings;
  private final Consumer<String> log;
  private final Map<String, SlotCheck> slots = new HashMap<>();
  private final PoolCheck pools;
  private final SavepointCheck savepoints = new SavepointCheck();
  private final List<JobName> names = new CopyOnWriteArrayList<>();
  private final Map<Long, String> summaries = new HashMap<>();
  private final Map<List<Long>, Set<String>> agentsOfAttempts = new HashMap<>();

  Watch(Requests requests, Findings findings, Consumer<String> log) {
    this.requests = requests;
    this.findings = findings;
    this.log = log;
    this.pools = new PoolCheck(findings);
  }

  PoolCheck pools() {
    return pools;
  }

  SavepointCheck savepoints() {
    return savepoints;
  }

  void add(JobName name) {
    names.add(name);
  }

  /** Returns all names of the run, including the retired ones. */
  List<JobName> names() {
    return List.copyOf(names);
  }

  List<JobName> namesInUse() {
    return names.stream().filter(name -> !name.isRetired()).toList();
  }

  JobName nameOf(JobInfo job) {
    return names.stream().filter(name -> name.text().equals(job.name())).findFirst().orElseThrow();
  }

  /** Reads all jobs, oldest first, and notes their rollbacks. */
  List<JobInfo> jobs() throws InterruptedException, IOException {
    List<JobInfo> jobs = new ArrayList<>(requests.read(AdminClient::jobs));
    jobs.sort(Comparator.comparingLong(JobInfo::id));
    for (JobInfo job : jobs) {
      JobInfo.Upgrade upgrade = job.upgrade();
      if (upgrade != null && upgrade.status().equals("ROLLED_BACK")) {
        nameOf(job).upgradeRolledBack(job.id(), upgrade.id());
      }
      findings.check(
          Findings.Invariant.NEVER_FAILED,
          !Set.of("FAILED", "HELD").contains(job.state()),
          () -> "job %d is %s: %s".formatted(job.id(), job.state(), job.reason()));
    }
    return jobs;
  }

  /** Reads the newest job of a name, unless the name has had none. */
  Optional<JobInfo> newest(JobName name) throws InterruptedException, IOException {
    return jobs().stream().filter(job -> job.name().equals(name.text())).reduce((a, b) -> b);
  }

  /** Returns whether an upgrade or a rescale of the job is in progress. */
  static boolean isChanging(JobInfo job) {
    JobInfo.Upgrade upgrade = job.upgrade();
    return job.rescale() != null || (upgrade != null && upgrade.inProgress());
  }

  /** Takes one sample of the cluster, and checks the slots. */
  synchronized void sample() throws InterruptedException, IOException {
    List<SlotCheck.AgentSample> before = agents();
    List<JobInfo> jobs = jobs();
    List<SlotCheck.AgentSample> after = agents();
    jobs.forEach(this::logChange);
    for (String pool : PoolCheck.ALL) {
      List<SlotCheck.JobSample> samples = new ArrayList<>();
      for (JobInfo job : jobs) {
        if (!job.hasEnded() && PoolCheck.of(job).equals(pool)) {
          samples.add(sampleOf(job, agentsOf(job)));
        }
      }
      slots
          .computeIfAbsent(pool, absent -> new SlotCheck(findings))
          .sample(in(pool, before), samples, in(pool, after));
    }
  }

  static List<SlotCheck.AgentSample> in(String pool, List<SlotCheck.AgentSample> agents) {
    return agents.stream().filter(agent -> PoolCheck.of(agent.id()).equals(pool)).toList();
  }

  static SlotCheck.JobSample sampleOf(JobInfo job, Set<String> agents) {
    JobInfo.Scaling range = job.scaling();
    int fewest = job.slots();
    if (range != null && job.lastCompleted() > 0) {
      // Each task of the source and of the keyed operator begins an operator chain.
      Map<String, Integer> parallelism = job.parallelism();
      int lowest = (int) range.minParallelism();
      fewest =
          Math.min(lowest, parallelism.getOrDefault("read", lowest))
              + Math.min(lowest, parallelism.getOrDefault("count", lowest));
    }
    return new SlotCheck.JobSample(
        job.id(), job.state(), job.attempt(), job.slots(), fewest, isChanging(job), agents);
  }

  /** Reads the agents that are not lost. */
  List<SlotCheck.AgentSample> agents() throws InterruptedException, IOException {
    return requests.read(AdminClient::agents).stream()
        .filter(agent -> !Set.of("LOST", "STOPPED").contains(agent.state()))
        .map(
            agent ->
                new SlotCheck.AgentSample(
                    agent.id(),
                    agent.slots(),
                    agent.incarnation() + " since " + agent.since(),
                    agent.drain() != null || !agent.state().equals("REGISTERED")))
        .toList();
  }

  /** The list of jobs has no placements, so each attempt's placement is read once. */
  private Set<String> agentsOf(JobInfo job) throws InterruptedException, IOException {
    List<Long> attempt = List.of(job.id(), job.attempt());
    if (!agentsOfAttempts.containsKey(attempt)) {
      JobInfo whole = requests.read(client -> client.job(job.id()).info());
      pools.attempt(whole);
      agentsOfAttempts.put(
          List.of(whole.id(), whole.attempt()),
          whole.placement().stream().map(JobInfo.Task::agent).collect(Collectors.toSet()));
    }
    return agentsOfAttempts.getOrDefault(attempt, Set.of());
  }

  private void logChange(JobInfo job) {
    String summary = summary(job);
    if (!summary.equals(summaries.put(job.id(), summary))) {
      log.accept("    " + summary);
    }
  }

  static String summary(JobInfo job) {
    JobInfo.Upgrade upgrade = job.upgrade();
    JobInfo.Rescale rescale = job.rescale();
    return "job %d (%s) is %s in attempt %d, with %d slots"
            .formatted(job.id(), job.name(), job.state(), job.attempt(), job.slots())
        + (upgrade == null ? "" : "; upgrade " + upgrade.id() + " is " + upgrade.status())
        + (rescale == null ? "" : "; rescale to " + rescale.operators() + " " + rescale.phase())
        + (job.waitsFor() == null ? "" : "; waits: " + job.waitsFor())
        + (job.state().equals("RUNNING") || job.reason().isEmpty() ? "" : "; " + job.reason());
  }

  /**
   * Reads the completed savepoints of these jobs, notes them, and returns their names. A job also
   * lists the savepoints of earlier jobs of its name, so the oldest job must come first.
   */
  Set<String> readSavepoints(List<JobInfo> jobs) throws InterruptedException, IOException {
    Set<String> listed = new HashSet<>();
    for (JobInfo job : jobs) {
      for (SavepointInfo one : requests.read(client -> client.job(job.id()).savepoints())) {
        if (one.state().equals("COMPLETED")) {
          listed.add(one.name());
          savepoints.seen(
              new SavepointCheck.Savepoint(
                  one.name(), job.id(), job.name(), one.checkpointId(), one.path()));
        }
      }
    }
    return listed;
  }

  /** Makes the checks that cost more than a sample: the files, the savepoints and the replicas. */
  void inspect() throws InterruptedException, IOException {
    for (JobName name : names) {
      name.checkFiles(findings);
    }
    List<JobInfo> jobs = jobs();
    // The newest jobs include those that have just ended with a savepoint.
    var unused = readSavepoints(jobs.subList(Math.max(0, jobs.size() - 4), jobs.size()));
    boolean ignored = findings.replicas(requests.read(AdminClient::health).members());
  }
}
