package io.cairn.cli.operations;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.PoolInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.agents.DrainWait;
import io.cairn.cli.changes.ChangeWatch;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.wanted.Deployments;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Restarts the processes of a cluster one by one, and waits after each until the cluster is
 * healthy. The agents come first, and the leader comes last. A {@link PoolPlan} keeps the restarts
 * of jobs few, and evens out each pool afterwards. Only one thread may use an instance.
 */
final class RollingRestart {
  private static final long POLL_MILLIS = 250;

  /** A leader raises the format level within a second of the last upgrade of a process. */
  private static final int LEVEL_SECONDS = 5;

  private final AdminOptions admin;
  private final int seconds;
  private final Restart restart;
  private final Consumer<String> progress;
  private final Consumer<String> notes;
  private final boolean inPlace;

  /** The jobs that did not work before, and whose alarms thus say nothing about the restart. */
  private final Set<String> unwell = new HashSet<>();

  private final Map<Long, Long> firstAttempts = new HashMap<>();
  private final List<String> skipped = new ArrayList<>();
  private final List<String> withoutRoom = new ArrayList<>();

  /** Restarts one process, and returns when the old process has ended. */
  interface Restart {
    void of(String kind, String id, String host) throws InterruptedException;
  }

  /** A condition that the rolling restart waits for. */
  private interface Condition {
    boolean holds() throws InterruptedException;
  }

  /**
   * Creates a rolling restart.
   *
   * @param inPlace whether an agent is restarted even if its tasks fit nowhere else
   * @param progress receives the id of each process once it is restarted and the cluster is healthy
   * @param notes receives lines about moved jobs, copied state and skipped agents
   */
  RollingRestart(
      AdminOptions admin,
      int seconds,
      boolean inPlace,
      Restart restart,
      Consumer<String> progress,
      Consumer<String> notes) {
    this.inPlace = inPlace;
    this.admin = admin;
    this.seconds = seconds;
    this.restart = restart;
    this.progress = progress;
    this.notes = notes;
  }

  /** Restarts the processes, and returns the ids of the agents that it has skipped. */
  List<String> run() throws InterruptedException {
    begin();
    List<String> later =
        new ArrayList<>(admin.ask(AdminClient::agents).stream().map(AgentInfo::id).toList());
    while (!later.isEmpty()) {
      agent(find(later.remove(0)), later);
    }
    boolean even = evenOut();
    List<ClusterInfo.Member> members = admin.ask(AdminClient::cluster).members();
    List<ClusterInfo.Member> leaderLast = new ArrayList<>();
    for (ClusterInfo.Member member : members) {
      leaderLast.add(member.leader() ? leaderLast.size() : 0, member);
    }
    for (ClusterInfo.Member member : leaderLast) {
      coordinator(member, members.size() == 1);
    }
    if (!even && !(awaitLevel() && evenOut())) {
      notes.accept("once all processes run 0.6.0 or later, run 'cairn pool rebalance'");
    }
    if (!withoutRoom.isEmpty()) {
      throw new CliException(
          ExitCode.FAILED,
          "not restarted, because their tasks fit nowhere else: "
              + String.join(", ", withoutRoom)
              + "; add an agent to their pool, or give --in-place");
    }
    return skipped;
  }

  private void begin() throws InterruptedException {
    for (JobInfo job : admin.ask(AdminClient::jobs)) {
      firstAttempts.put(job.id(), job.attempt());
      // The jobs come in the order of their ids, so the newest one of a name decides.
      if (job.state().equals("FAILED") || job.waitsFor() != null || job.failing() != null) {
        unwell.add(job.name());
      } else {
        unwell.remove(job.name());
      }
    }
    Optional<String> trouble = trouble();
    if (trouble.isPresent()) {
      throw new CliException(
          ExitCode.FAILED,
          "the cluster is not healthy, so nothing was restarted; see 'cairn status' ("
              + trouble.get()
              + ")");
    }
  }

  /** Returns the pools once their jobs have settled, or none while the cluster cannot move jobs. */
  private List<PoolInfo> pools() throws InterruptedException {
    if (admin.ask(AdminClient::cluster).formatLevel() < RuleLevel.POOLS) {
      return List.of();
    }
    ChangeWatch wait = new ChangeWatch(moves().client(), seconds, notes);
    for (JobInfo job : admin.ask(AdminClient::jobs)) {
      if (Set.of("RESTARTING", "DEPLOYING").contains(job.state()) && !unwell.contains(job.name())) {
        admin.ask(client -> wait.moved(job.id()));
      }
    }
    return admin.ask(AdminClient::pools);
  }

  private PoolMoves moves() {
    return new PoolMoves(admin.client().retryingFor(Deployments.PATIENCE), seconds, notes);
  }

  private PoolPlan plan(PoolInfo pool) {
    return new PoolPlan(
        pool, job -> job.attempt() - firstAttempts.getOrDefault(job.id(), job.attempt()));
  }

  /** Evens out all pools, and returns false if the cluster cannot move jobs yet. */
  private boolean evenOut() throws InterruptedException {
    for (PoolInfo pool : pools()) {
      admin.ask(client -> moves().run(plan(pool).evenOut()));
    }
    return admin.ask(AdminClient::cluster).formatLevel() >= RuleLevel.POOLS;
  }

  /** Waits for the format level that follows an upgrade, and returns false if there was none. */
  private boolean awaitLevel() throws InterruptedException {

    return within(
        LEVEL_SECONDS, () -> admin.ask(AdminClient::cluster).formatLevel() >= RuleLevel.POOLS);
  }

  private void agent(AgentInfo agent, List<String> later) throws InterruptedException {
    String id = AdminOptions.segment("agent's id", agent.id());
    List<AgentInfo> peers =
        admin.ask(AdminClient::agents).stream()
            .filter(other -> !other.id().equals(id) && other.pool().equals(agent.pool()))
            .toList();
    if (!agent.state().equals("REGISTERED")) {
      skip(id, "it is " + agent.state());
    } else if (canDrain(agent, peers)) {
      drain(id, later);
      restartAgent(agent);
    } else if (peers.isEmpty() || inPlace) {
      notes.accept("the tasks of " + id + " fit nowhere else, so its jobs pause while it restarts");
      restartAgent(agent);
    } else {
      withoutRoom.add(id);
      skip(id, "its tasks fit nowhere else");
    }
  }

  private void skip(String id, String why) {
    skipped.add(id);
    notes.accept(id + " is skipped, because " + why);
  }

  /** A job with a range of parallelism shrinks by itself if it must. */
  private boolean canDrain(AgentInfo agent, List<AgentInfo> peers) throws InterruptedException {
    List<AgentInfo> usable =
        peers.stream().filter(peer -> peer.shownState().equals("REGISTERED")).toList();
    return usable.stream().mapToInt(peer -> peer.slots() - peer.usedSlots()).sum()
            >= agent.usedSlots()
        || (!usable.isEmpty()
            && admin.ask(AdminClient::jobs).stream()
                .anyMatch(
                    job ->
                        job.pool().equals(agent.pool())
                            && job.scaling() != null
                            && !job.scaling().adviceOnly()));
  }

  private void drain(String id, List<String> later) throws InterruptedException {
    for (PoolInfo pool : pools()) {
      admin.ask(client -> moves().run(plan(pool).vacate(id, later)));
    }
    admin.ask(client -> client.drainAgent(id));
    new DrainWait(admin.client(), id, seconds, notes)
        .await(id + " was not restarted; to end the drain, run 'cairn agent undrain " + id + "'");
  }

  private void restartAgent(AgentInfo before) throws InterruptedException {
    String id = before.id();
    restart.of("agent", id, before.host());
    long old = before.incarnation();
    await(
        () -> find(id).incarnation() > old,
        "agent "
            + id
            + " has not registered again; check its log, then run 'cairn agent undrain "
            + id
            + "'");
    admin.ask(client -> client.undrainAgent(id));
    awaitWell(id);
  }

  private AgentInfo find(String agent) throws InterruptedException {
    for (AgentInfo found : admin.ask(AdminClient::agents)) {
      if (found.id().equals(agent)) {
        return found;
      }
    }
    throw new CliException(ExitCode.FAILED, "agent " + agent + " was removed meanwhile");
  }

  private void coordinator(ClusterInfo.Member member, boolean alone) throws InterruptedException {
    String id = member.id();
    // Keep asking for the leadership transfer, because a transfer is refused while another one is
    // in progress.
    await(
        () -> alone || leadsNoMore(id),
        id + " still leads, and was not restarted; see 'cairn status'");
    restart.of("coordinator", id, HostPort.parse(member.admin()).host());
    awaitWell(id);
  }

  /**
   * Returns whether a coordinator other than the given one is the leader. If the given coordinator
   * is still the leader, also asks it to transfer leadership.
   */
  private boolean leadsNoMore(String id) throws InterruptedException {
    String leader = admin.ask(AdminClient::cluster).leaderId();
    if (leader.equals(id)) {
      admin.ask(client -> client.transferLeadershipFrom(id));
    }
    return !leader.isEmpty() && !leader.equals(id);
  }

  private void awaitWell(String restarted) throws InterruptedException {
    await(
        () -> trouble().isEmpty(),
        "the cluster is not healthy after "
            + restarted
            + " was restarted; the rolling restart stops here;"
            + " see 'cairn status'");
    progress.accept(restarted);
  }

  /** Returns nothing if all coordinators agree, and no critical alarm concerns the restart. */
  private Optional<String> trouble() throws InterruptedException {
    HealthInfo health = admin.ask(AdminClient::health);
    return health.alarms().stream()
        .filter(
            alarm ->
                alarm.critical()
                    && (alarm.subjects().isEmpty() || !unwell.containsAll(alarm.subjects())))
        .map(alarm -> alarm.subject() + ": " + alarm.what())
        .findFirst()
        .or(
            () ->
                health.status().equals("ok")
                    ? Optional.empty()
                    : Optional.of("the coordinators are " + health.status()));
  }

  private void await(Condition condition, String otherwise) throws InterruptedException {
    if (!within(seconds, condition)) {
      throw new CliException(ExitCode.FAILED, otherwise + " (" + seconds + " s)");
    }
  }

  private static boolean within(int seconds, Condition condition) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!holds(condition)) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return true;
  }

  /**
   * Evaluates the condition. A failed request counts as false, because no coordinator responds
   * during an election.
   */
  private static boolean holds(Condition condition) throws InterruptedException {
    try {
      return condition.holds();
    } catch (CliException e) {
      if (e.getCause() instanceof AdminException refused && !refused.isForbidden()) {
        return false;
      }
      throw e;
    }
  }
}
