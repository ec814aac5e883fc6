package io.cairn.simulation;

import io.cairn.agent.snapshot.CopyId;
import io.cairn.coordinator.leader.PreparedMove;
import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.placement.JobCopies;
import io.cairn.coordinator.leader.placement.Standby;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out at which step of a takeover or of a move each job is, and which processes take part.
 * Every death is counted under the steps that it hits, whatever has caused it.
 */
final class Steps {
  /** The steps. A job can be at several at once, because each of its chains has its own standby. */
  enum Step {
    /** A standby makes its first copy. */
    FIRST_COPY,
    /** A standby is in step, and copies each new checkpoint. */
    FOLLOWING,
    /** The job has failed, and its next attempt does not run yet. */
    TAKEOVER,
    ROUND_1,
    ROUND_2,
    ROUND_3,
    ROUND_4,
    /** The copying for a move is over, and the move's checkpoint is not in the log yet. */
    READY,
    /** The checkpoint of a prepared drain is in progress. */
    RELOCATION,
    /** The checkpoint of a prepared rescale is in progress. */
    RESCALE
  }

  /** The role of a process in a step. */
  enum Role {
    /** An agent that runs a task whose state is copied. In a takeover, any agent of the job. */
    OWNER,
    /** An agent that copies the state, as a standby or as the target of a move. */
    STANDBY,
    LEADER
  }

  /** A process that takes part in a step. */
  record Part(Step step, Role role, String process) {}

  private Steps() {}

  /** Returns the name under which a death is counted. */
  static String death(Step step, Role role) {
    return "death of the " + role + " at " + step;
  }

  /** Counts the death of a process. It must be called while the process is still alive. */
  static void dies(Cluster cluster, String process) {
    UpgradeStep.dies(cluster, process);
    for (Part part : now(cluster)) {
      if (part.process().equals(process)) {
        cluster.world().count(death(part.step(), part.role()));
      }
    }
  }

  /** Returns the parts that processes play at this moment, as the leader sees them. */
  static List<Part> now(Cluster cluster) {
    SimCoordinator leader = cluster.leader();
    if (leader == null || cluster.setup().stateBytes() == 0) {
      return List.of();
    }
    Set<Part> parts = new LinkedHashSet<>();
    for (JobState job : leader.replica().state().jobs().values()) {
      if (job.status() == JobStatus.RUNNING) {
        addStandbys(leader, job, parts);
        addMove(leader, job, parts);
      } else if (job.status() == JobStatus.RESTARTING || job.status() == JobStatus.DEPLOYING) {
        addTakeover(cluster, leader, job, parts);
      }
    }
    for (Part part : List.copyOf(parts)) {
      parts.add(new Part(part.step(), Role.LEADER, leader.id));
    }
    return List.copyOf(parts);
  }

  private static void addStandbys(SimCoordinator leader, JobState job, Set<Part> parts) {
    for (Standby standby : leader.board().of(job.id()).orElse(JobCopies.NONE).standbys()) {
      if (standby.agent() != null
          && Standbys.copyOf(job, standby) != null
          && !job.newestCompleted().isNone()) {
        Step step = standby.state() == Standby.State.COPYING ? Step.FIRST_COPY : Step.FOLLOWING;
        parts.add(new Part(step, Role.OWNER, standby.owner().value()));
        parts.add(new Part(step, Role.STANDBY, standby.agent().value()));
      }
    }
  }

  /**
   * Adds a takeover if an agent of the job's last attempt is lost, or gets a task it has copied.
   */
  private static void addTakeover(
      Cluster cluster, SimCoordinator leader, JobState job, Set<Part> parts) {
    if (!job.policy().hasStandbys() || job.budget().failuresInRow() == 0 || job.attempt() == null) {
      return;
    }
    Graph graph = Graph.of(job.spec().graph());
    List<Placement> places = job.attempt().placement();
    for (int lane = 0; lane < graph.lanes() && places.size() == graph.tasks(); lane++) {
      CopyId copy = new CopyId(job.id().value(), Standbys.LARGE_OPERATOR, lane, graph.lanes());
      AgentId placed = places.get(Standbys.taskOf(job, copy)).agent();
      AgentState known = leader.replica().state().agent(placed);
      boolean lost = known == null || known.status() == AgentStatus.LOST;
      for (SimAgent agent : cluster.agents()) {
        boolean heir = lost != agent.id.equals(placed.value());
        if (heir && agent.copies().checkpoint(copy) > 0 && agent.isAlive()) {
          parts.add(new Part(Step.TAKEOVER, Role.STANDBY, agent.id));
          places.forEach(at -> parts.add(new Part(Step.TAKEOVER, Role.OWNER, at.agent().value())));
        }
      }
    }
  }

  private static void addMove(SimCoordinator leader, JobState job, Set<Part> parts) {
    PreparedMove move = leader.move(job.id());
    if (move == null) {
      return;
    }
    Step step = move.ready() ? Step.READY : Step.valueOf("ROUND_" + move.round());
    for (CheckpointState open : job.unfinished()) {
      if (open.kind() == CheckpointKind.RELOCATION || open.kind() == CheckpointKind.RESCALE) {
        step = open.kind() == CheckpointKind.RESCALE ? Step.RESCALE : Step.RELOCATION;
      }
    }
    for (Map.Entry<AgentId, Set<TaskKey>> target : move.copies().entrySet()) {
      for (TaskKey task : target.getValue()) {
        if (task.operator().equals(Standbys.LARGE_OPERATOR)
            && task.parallelism() == Graph.of(job.spec().graph()).lanes()) {
          int number = job.spec().graph().firstTask(task.operator()) + task.instance();
          parts.add(new Part(step, Role.OWNER, Slots.of(job).get(number).agent().value()));
          parts.add(new Part(step, Role.STANDBY, target.getKey().value()));
        }
      }
    }
  }
}
