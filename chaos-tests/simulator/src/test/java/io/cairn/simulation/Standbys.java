package io.cairn.simulation;

import io.cairn.agent.snapshot.CopyId;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.CopyBoard;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What must be true of the standbys and of the copies on the agents' disks once all is well. */
final class Standbys {
  /** The operator whose snapshots claim to be large. */
  static final String LARGE_OPERATOR = "count";

  /** An agent deletes a released copy after a minute. A pause may have stopped its clock. */
  private static final long DELETED_WITHIN = 75_000 * World.MILLI;

  private final Cluster cluster;
  private final World world;

  /** The checkpoint that the standbys of each job must reach. */
  private final Map<JobId, Long> goals = new TreeMap<>();

  Standbys(Cluster cluster) {
    this.cluster = cluster;
    this.world = cluster.world();
  }

  /** Returns the copy of the chain's counter, or null if the job has no such counter. */
  static CopyId copyOf(JobState job, Standby standby) {
    int lanes = Graph.of(job.spec().graph()).lanes();
    for (int lane = 0; lane < lanes; lane++) {
      if (standby.tasks().contains(LARGE_OPERATOR + "/" + lane)) {
        return new CopyId(job.id().value(), LARGE_OPERATOR, lane, lanes);
      }
    }
    return null;
  }

  static int taskOf(JobState job, CopyId copy) {
    return job.spec().graph().firstTask(copy.operator()) + copy.instance();
  }

  static boolean isAskedFor(CopyBoard board, AgentId agent, CopyId copy) {
    return board
        .of(new JobId(copy.jobId()))
        .orElse(JobCopies.NONE)
        .copiers()
        .getOrDefault(agent, Set.of())
        .contains(new TaskKey(copy.operator(), copy.instance(), copy.parallelism()));
  }

  /** Returns whether the agent has enough slots even if it had to run every chain of every job. */
  static boolean surelyHasRoom(ClusterState state, AgentState agent) {
    int chains = 0;
    for (JobState job : state.jobs().values()) {
      Graph graph = Graph.of(job.spec().graph());
      chains += job.status().isEnded() ? 0 : graph.sources() + graph.lanes();
    }
    // A job that was placed before chains shared a slot may have a chain on two agents.
    int used = Slots.used(state).values().stream().mapToInt(Integer::intValue).sum();
    return Math.max(chains, used) <= agent.slots();
  }

  /** Returns what the standbys still lack, or "" if every chain that can have one is protected. */
  String missing() {
    for (JobState job : cluster.ledger().state().jobs().values()) {
      String what = job.status().isEnded() || !job.policy().hasStandbys() ? "" : missing(job);
      if (!what.isEmpty()) {
        return job.id() + ": " + what;
      }
    }
    return "";
  }

  private String missing(JobState job) {
    SimCoordinator leader = cluster.leader();
    List<Standby> standbys =
        leader == null ? List.of() : leader.board().of(job.id()).orElse(JobCopies.NONE).standbys();
    Graph graph = Graph.of(job.spec().graph());
    if (job.status() != JobStatus.RUNNING || standbys.size() != graph.sources() + graph.lanes()) {
      return "the leader shows a standby for each chain";
    }
    // The first task of each chain is a source or a counter, and those come first in the graph.
    for (int head = 0; head < standbys.size(); head++) {
      String what = missing(job, standbys.get(head), Slots.of(job).get(head).agent());
      if (!what.isEmpty()) {
        return what + ": " + standbys.get(head);
      }
    }
    return "";
  }

  private String missing(JobState job, Standby standby, AgentId owner) {
    Violation.unless(!standby.owner().equals(standby.agent()), "%s is on its owner", standby);
    if (!standby.owner().equals(owner)) {
      return "the leader shows the chain's owner";
    }
    ClusterState state = cluster.ledger().state();
    String zone = cluster.agent(owner).zoneOrHost();
    boolean room = false;
    boolean elsewhere = false;
    for (AgentState agent : state.agents().values()) {
      if (!agent.id().equals(owner)
          && agent.mayHostMore()
          && !agent.bars(job.id())
          && PoolMoves.isIn(agent, job.pool())
          && surelyHasRoom(state, agent)) {
        room = true;
        elsewhere |= !cluster.agent(agent.id()).zoneOrHost().equals(zone);
      }
    }
    if (standby.agent() == null) {
      world.count("standby MISSING");
      return room ? "a standby, for which there is room" : "";
    }
    if (!PoolMoves.isIn(state.agent(standby.agent()), job.pool())) {
      return "a standby in its pool";
    }
    SimAgent agent = cluster.agent(standby.agent());
    boolean sameZone = agent.zoneOrHost().equals(zone);
    if (sameZone && elsewhere) {
      return "a standby in another zone";
    }
    CopyId copy = cluster.setup().stateBytes() == 0 ? null : copyOf(job, standby);
    long goal = goals.computeIfAbsent(job.id(), id -> job.newestCompleted().value());
    if (standby.state() != Standby.State.IN_STEP
        || (copy != null && agent.copies().checkpoint(copy) < goal)) {
      return "a standby in step";
    }
    world.count("standby in step in " + (sameZone ? "the same zone" : "another zone"));
    return "";
  }

  /** Returns a copy that should be deleted or released by now, or "" if there is none. */
  String leftOver() {
    SimCoordinator leader = cluster.leader();
    for (SimAgent agent : living()) {
      for (CopyId copy : agent.copies().copies()) {
        JobState job = cluster.ledger().state().job(new JobId(copy.jobId()));
        if (job == null || job.status().isEnded()) {
          return agent.id + " deletes " + copy + ", whose job has ended";
        }
        boolean settled =
            agent.copier().isReleased(copy)
                || (leader != null && isAskedFor(leader.board(), new AgentId(agent.id), copy));
        if (!settled || agent.copies().isRestoring(copy.jobId())) {
          return agent.id + " is told to release " + copy;
        }
      }
    }
    return "";
  }

  /**
   * Ends the run, and checks that released copies are deleted. That takes a minute. Only the
   * copiers live through it, because simulating the whole cluster for so long would be slow.
   */
  void releasedCopiesAreDeleted() {
    world.endAllBut(living().stream().map(agent -> agent.copier().life()).toList());
    long until = world.micros() + DELETED_WITHIN;
    while (world.next(until)) {
      Violation.check();
    }
    for (SimAgent agent : living()) {
      for (CopyId copy : agent.copies().copies()) {
        Violation.unless(
            !agent.copier().isReleased(copy), "%s keeps %s, which is released", agent.id, copy);
      }
    }
  }

  private List<SimAgent> living() {
    return cluster.agents().stream().filter(SimAgent::isAlive).toList();
  }
}
