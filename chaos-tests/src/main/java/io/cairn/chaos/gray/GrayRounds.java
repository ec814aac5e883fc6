package io.cairn.chaos.gray;

import io.cairn.admin.AdminException;
import io.cairn.admin.JobClient;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.check.OutputChecker;
import io.cairn.chaos.check.TimelineChecker;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.gray.GrayChecks.Invariant;
import io.cairn.chaos.gray.GrayFault.Victim;
import io.cairn.chaos.workload.ChaosJobs;
import io.cairn.chaos.workload.SequenceWorkload;
import io.cairn.chaos.workload.WorkloadContext;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the rounds of the suite. A round makes the leader or an agent sick, and waits without
 * helping until all jobs commit new output. Only then does it heal the member. A fault that
 * troubles all members lasts for a fixed time instead. This class is not thread-safe.
 */
public final class GrayRounds {
  /**
   * A sickness lasts at least this long, even if the output goes on. That is longer than the
   * cluster needs to act, so a harmful action or a late stall is seen too.
   */
  private static final Duration SHORTEST_SICKNESS = Duration.ofSeconds(13);

  /** The longest exclusion, which is that for task failures, lasts five minutes. */
  private static final Duration READMISSION_BOUND = Duration.ofMinutes(5).plus(ChaosJobs.BOUND);

  /** One in so many exclusions is left to end by itself, which makes its round twice as long. */
  private static final int WAIT_ONE_IN = 5;

  /** The cluster spares an agent for this long after a command has lifted its exclusion. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  private final GrayOptions options;
  private final ChaosCluster cluster;
  private final List<SequenceWorkload> workloads;
  private final Injector injector;
  private final GrayChecks checks;
  private final Consumer<String> progress;

  /** The agents, beginning with the one that has been healthy for the longest time. */
  private final List<String> turns;

  private final Map<String, Long> sparedUntilMillis = new HashMap<>();
  private final TimelineChecker timeline = new TimelineChecker();
  private final Set<String> excluded = new TreeSet<>();
  private String round = "";
  private int rounds;
  private int exclusions;

  /** Prepares rounds for workloads that already run. */
  public GrayRounds(
      GrayOptions options,
      WorkloadContext context,
      GrayBackend backend,
      List<SequenceWorkload> workloads,
      GrayChecks checks,
      Consumer<String> progress) {
    this.options = options;
    this.cluster = context.cluster();
    this.workloads = workloads;
    this.injector = new Injector(context, backend, workloads);
    this.checks = checks;
    this.progress = progress;
    this.turns = new ArrayList<>(cluster.agents());
  }

  /** Returns the number of rounds that have begun. */
  public int count() {
    return rounds;
  }

  /** Returns the verdicts on the timeline, and on the output of the jobs that rounds have added. */
  public List<Verdict> verdicts() {
    return Stream.concat(Stream.of(timeline.verdict()), injector.verdicts().stream()).toList();
  }

  /** Runs all rounds, and returns false if the cluster did not recover even after a healing. */
  public boolean run(OutputChecker output) throws Exception {
    Random random = new Random(options.seed());
    long begun = System.nanoTime();
    long limit = minutes(options.minutes()).toNanos();
    for (int pass = 0; pass == 0 || limit > 0 || options.rounds() > 0; pass++) {
      for (String name : options.pass(pass, random)) {
        if ((limit > 0 && System.nanoTime() - begun >= limit)
            || (options.rounds() > 0 && rounds == options.rounds())) {
          return true;
        }
        rounds++;
        round = "round " + rounds + ", " + name;
        boolean recovered = holds(Invariant.RECOVERY, () -> runRound(name, output));
        for (JobInfo job : jobs()) {
          check(
              Invariant.NEVER_FAILED,
              !job.state().equals("FAILED"),
              job.name() + ": " + job.reason());
        }
        if (!recovered) {
          return false;
        }
      }
    }
    return true;
  }

  private void runRound(String name, OutputChecker output) throws Exception {
    Map<GrayFault, String> victims = chooseVictims(GrayFault.parse(name));
    Set<Victim> kinds =
        victims.keySet().stream().map(fault -> fault.victim).collect(Collectors.toSet());
    output.excuse(
        kinds.contains(Victim.AGENT) ? OutputChecker.Excuse.ALL : OutputChecker.Excuse.COMMITS);
    List<Long> before = attempts();
    timeline.begin(cluster.admin());
    long begun = System.currentTimeMillis();
    Map<GrayFault, Injection> injections = new EnumMap<>(GrayFault.class);
    try {
      for (Map.Entry<GrayFault, String> each : victims.entrySet()) {
        injections.put(each.getKey(), injector.inject(each.getKey(), each.getValue()));
      }
      say(
          "injected into "
              + String.join(" and ", new TreeSet<>(victims.values()))
              + " at "
              + Instant.now());
      if (kinds.contains(Victim.NOBODY)) {
        TimeUnit.MILLISECONDS.sleep(minutes(options.holdMinutes()).toMillis());
      } else {
        boolean unused = holds(Invariant.OUTPUT, () -> endure(name, victims.keySet()));
      }
      checkEffects(victims, injections);
    } finally {
      heal(List.copyOf(injections.values()));
      victims.values().forEach(one -> checks.wasSick(one, begun, System.currentTimeMillis()));
    }
    for (String member : injector.members()) {
      if (cluster.exitCode(member).isPresent()) {
        cluster.start(member); // A supervisor would do the same.
      }
      cluster.awaitServing(member);
    }
    boolean unused = holds(Invariant.READMISSION, this::endExclusions);
    NewOutput.await(workloads, System.currentTimeMillis(), false);
    timeline.end(
        cluster.admin(), new TimelineChecker.Facts(name, Set.copyOf(victims.values()), excluded));
    if (kinds.equals(Set.of(Victim.LEADER))) {
      List<Long> after = attempts();
      check(
          Invariant.NO_RESTART,
          after.equals(before),
          "the attempts went from " + before + " to " + after);
    }
  }

  private Map<GrayFault, String> chooseVictims(List<GrayFault> faults) throws InterruptedException {
    Set<String> working = new HashSet<>();
    for (SequenceWorkload workload : workloads) {
      workload.job().awaitRunning().placement().stream()
          .filter(task -> task.operator().equals("ledger"))
          .forEach(task -> working.add(task.agent()));
    }
    String agent = turns.stream().filter(working::contains).findFirst().orElseThrow();
    if (faults.stream().anyMatch(fault -> fault.victim == Victim.AGENT)) {
      turns.remove(agent);
      turns.add(agent);
      TimeUnit.MILLISECONDS.sleep(
          sparedUntilMillis.getOrDefault(agent, 0L) - System.currentTimeMillis());
    }
    String leader = cluster.leader();
    Map<GrayFault, String> victims = new EnumMap<>(GrayFault.class);
    for (GrayFault fault : faults) {
      victims.put(
          fault,
          switch (fault.victim) {
            case LEADER -> leader;
            case AGENT -> agent;
            case NOBODY -> "the whole cluster";
          });
    }
    return victims;
  }

  /** Returns when the cluster has shown that it works although a member is sick. */
  private void endure(String name, Set<GrayFault> faults) throws Exception {
    boolean paced = faults.stream().anyMatch(GrayFault::slowsDisk);
    long since = System.currentTimeMillis();
    long millis = NewOutput.await(workloads, since, paced) - since;
    // Unlike a periodic checkpoint, a command makes the leader write to its log and its audit file.
    boolean unused =
        holds(
            Invariant.COMMANDS, () -> workloads.get(0).job().command(JobClient::resumeCheckpoints));
    // The evidence against a bad agent is that the job runs well elsewhere, so it begins later.
    long end =
        since + (faults.contains(GrayFault.BAD_AGENT) ? millis : 0) + SHORTEST_SICKNESS.toMillis();
    TimeUnit.MILLISECONDS.sleep(end - System.currentTimeMillis());
    NewOutput.await(workloads, System.currentTimeMillis(), paced);
    long pause = 0;
    for (SequenceWorkload workload : workloads) {
      long now = System.currentTimeMillis();
      pause = Math.max(pause, Commits.read(workload.committed()).longestPauseMillis(since, now));
    }
    checks.measured(name, millis, pause);
    say(
        "new output after %s, longest pause %s; %s leads"
            .formatted(GrayChecks.seconds(millis), GrayChecks.seconds(pause), cluster.leader()));
  }

  private void checkEffects(Map<GrayFault, String> victims, Map<GrayFault, Injection> injections)
      throws Exception {
    // Of two faults of one member, the first to be felt can hide the other.
    Set<String> unharmed = new TreeSet<>(victims.values());
    List<String> dead = new ArrayList<>(cluster.dead());
    for (Map.Entry<GrayFault, Injection> each : injections.entrySet()) {
      GrayFault fault = each.getKey();
      if (each.getValue().felt().holds()) {
        unharmed.remove(victims.get(fault));
      }
      if (fault.victim == Victim.LEADER
          && fault.part == GrayFault.Part.DISK
          && dead.remove(victims.get(fault))) {
        say(victims.get(fault) + " has ended, and will be restarted");
      }
    }
    check(Invariant.HIT, unharmed.isEmpty(), "nothing happened to " + unharmed);
    check(Invariant.PROCESSES, dead.isEmpty(), "these have ended: " + dead);
  }

  /** Heals every fault, even if the healing of another one fails. */
  private static void heal(List<Injection> injections) throws Exception {
    if (!injections.isEmpty()) {
      try {
        heal(injections.subList(1, injections.size()));
      } finally {
        injections.get(0).healing().run();
      }
    }
  }

  private void endExclusions() {
    excluded.clear();
    long healed = System.currentTimeMillis();
    List<AgentInfo> agents =
        Await.value(
            ChaosJobs.BOUND,
            () -> cluster.admin().cluster().agents(),
            all -> all.stream().noneMatch(one -> one.state().equals("LOST")),
            "no agent is lost");
    for (AgentInfo agent : agents) {
      if (agent.exclusions().isEmpty()) {
        continue;
      }
      String id = agent.id();
      String seen = id + " is excluded: " + agent.exclusions();
      say(seen);
      excluded.add(id);
      agent
          .exclusions()
          .forEach(one -> checks.requireSick(Invariant.EXCLUSIONS, id, one.since(), seen));
      boolean isShort = agent.exclusions().stream().allMatch(one -> one.job() == 0);
      exclusions += isShort ? 1 : 0;
      if (!options.lifts() || (isShort && exclusions % WAIT_ONE_IN == 2)) {
        awaitReadmission(id);
        say(
            id
                + " was readmitted after "
                + GrayChecks.seconds(System.currentTimeMillis() - healed));
      }
      // The command also makes the cluster forget the exclusion, so the next one is no relapse.
      Await.answer(
          ChaosJobs.BOUND,
          () -> cluster.admin().readmitAgent(id),
          "the exclusion of " + id + " is lifted");
      sparedUntilMillis.put(id, System.currentTimeMillis() + GRACE.toMillis());
      awaitReadmission(id);
    }
  }

  private void awaitReadmission(String agent) {
    Await.value(
        READMISSION_BOUND,
        () -> cluster.admin().agent(agent).orElseThrow(),
        now -> now.exclusions().isEmpty(),
        agent + " is readmitted");
  }

  private List<JobInfo> jobs() {
    return workloads.stream()
        .map(one -> one.job().await("the cluster answers", any -> true))
        .toList();
  }

  private List<Long> attempts() {
    return jobs().stream().map(JobInfo::attempt).toList();
  }

  private interface Step {
    void run() throws Exception;
  }

  /** Runs a step, and counts it as a violation if the step waits in vain or is refused. */
  private boolean holds(Invariant invariant, Step step) throws Exception {
    try {
      step.run();
      check(invariant, true, "");
      return true;
    } catch (AssertionError | AdminException e) {
      check(invariant, false, String.valueOf(e.getMessage()));
      return false;
    }
  }

  private void check(Invariant invariant, boolean holds, String otherwise) {
    checks.check(invariant, holds, round + ": " + otherwise);
  }

  private void say(String what) {
    progress.accept(round + ": " + what);
  }

  private static Duration minutes(double minutes) {
    return Duration.ofMillis(Math.round(minutes * 60_000));
  }
}
