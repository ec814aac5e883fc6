package io.cairn.coordinator.leader.placement;

import io.cairn.coordinator.leader.agents.TaskKey;
import io.cairn.coordinator.leader.plan.LeaderView;
import io.cairn.coordinator.leader.plan.Move;
import io.cairn.coordinator.leader.plan.Preparations;
import io.cairn.coordinator.leader.plan.Resumption;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobChange;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PendingUpgrade;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the leader's {@link Preparations} up to date during one term, and publishes them on the
 * {@link CopyBoard}. Only the leader's thread may use this class.
 *
 * <p>The preparations include standbys and moves. The page docs/internals/words.md defines standbys
 * and moves. The agents that copy a job's state for either purpose are the job's <em>copiers</em>.
 */
public final class Preparer {
  /**
   * How often the standbys are chosen again and the board is renewed, unless the copiers of a job
   * must change sooner. Doing this work in every turn of the leader's loop would take too long for
   * a job with thousands of tasks.
   */
  public static final long RENEW_MILLIS = 250;

  private final CopyBoard board;
  private Preparations current = Preparations.NONE;
  private long renewedMillis;

  /** For each job, the attempt that was running when the job's move was planned. */
  private final Map<JobId, Attempt> movesFrom = new HashMap<>();

  public Preparer(CopyBoard board) {
    this.board = board;
  }

  /** Returns the preparations that fit the view. */
  public Preparations update(LeaderView bare) {
    LeaderView view = bare.with(current);
    boolean informed = current.informed() || view.hasHeardAll();
    boolean renew =
        informed && (!current.informed() || view.nowMillis() - renewedMillis >= RENEW_MILLIS);
    Map<JobId, Resumption> resumptions = new HashMap<>();
    Map<JobId, Move> moves = new HashMap<>();
    Set<JobId> moving = new HashSet<>();
    for (JobState job : view.state().jobs().values()) {
      Resumption resumption = resumption(view, job, current.resumptions().get(job.id()));
      if (resumption != null) {
        resumptions.put(job.id(), resumption);
      }
      JobChange change = Move.wanted(view.state(), job);
      Move move;
      if (change != null && informed && Move.needsPreparation(view.state(), job)) {
        move = prepared(view, change, renew);
        moving.add(job.id());
      } else {
        move = awaitingItsAttempt(job, change);
      }
      if (move != null) {
        moves.put(job.id(), move);
      }
    }
    movesFrom.keySet().retainAll(moves.keySet());
    Map<JobId, Map<TaskKey, AgentId>> standbys =
        renew ? StandbyPlacement.choose(view, current.standbys()) : current.standbys();
    current = new Preparations(informed, standbys, moves, resumptions);
    if (renew) {
      renewedMillis = view.nowMillis();
      publish(view.with(current), moving);
    }
    return current;
  }

  /** Returns the job's move, which is planned again if it has become impossible. */
  private @Nullable Move prepared(LeaderView view, JobChange change, boolean renew) {
    JobState job = change.job();
    Move move = ofThisAttempt(job);
    // A move that is ready is checked in every turn, because the sources are about to stop for the
    // move.
    if (!renew && (move == null || !move.ready())) {
      return move;
    }
    if (move == null || !move.isPossible(view, change)) {
      move = MovePlanner.plan(view, change);
      movesFrom.put(job.id(), job.attemptNumber());
    }
    return move == null ? null : move.advanced(view, job);
  }

  /**
   * Returns the job's move if the job's sources have been stopped for that move. The move is kept
   * until the next attempt starts, because that attempt must run on the agents that have copied the
   * state.
   */
  private @Nullable Move awaitingItsAttempt(JobState job, @Nullable JobChange change) {
    Move move = ofThisAttempt(job);
    boolean pending = job.status() == JobStatus.RESTARTING || change != null;
    return move != null && move.ready() && pending ? move : null;
  }

  private @Nullable Move ofThisAttempt(JobState job) {
    return job.attemptNumber().equals(movesFrom.get(job.id()))
        ? current.moves().get(job.id())
        : null;
  }

  private void publish(LeaderView view, Set<JobId> moving) {
    Map<JobId, JobCopies> all = new HashMap<>();
    for (JobState job : view.state().jobs().values()) {
      Move move = current.moves().get(job.id());
      boolean isMoving = moving.contains(job.id());
      if (move == null && !isMoving && !current.standbys().containsKey(job.id())) {
        continue;
      }
      Map<AgentId, Set<TaskKey>> copiers = new HashMap<>();
      List<Standby> standbys = addStandbys(view, job, copiers);
      if (move != null) {
        move.copies().forEach((agent, tasks) -> add(copiers, agent, tasks));
        if (JobChange.nextMove(view.state(), job) instanceof PendingUpgrade) {
          // A copier without tasks fetches only the jars.
          move.targets().forEach(agent -> add(copiers, agent, List.of()));
        }
      }
      JobCopies.MoveProgress progress =
          isMoving ? JobCopies.MoveProgress.of(view, job, move) : null;
      all.put(job.id(), new JobCopies(copiers, standbys, progress));
    }
    board.publish(all);
  }

  /** Adds the job's standbys to its copiers, and returns their descriptions. */
  private List<Standby> addStandbys(
      LeaderView view, JobState job, Map<AgentId, Set<TaskKey>> copiers) {
    Map<TaskKey, AgentId> chosen = current.standbys().get(job.id());
    List<Standby> standbys = new ArrayList<>();
    if (chosen == null) {
      return standbys;
    }
    ClusterState state = view.state();
    Resumption resumption = current.resumptions().get(job.id());
    boolean heldBack = resumption != null && resumption.holdsNewCopiesBack(view, job);
    JobGraph graph = job.spec().graph();
    List<Placement> running = job.status() == JobStatus.RUNNING ? Slots.of(job) : List.of();
    StateLocations.chainsOf(graph, Slots.chains(state, graph))
        .forEach(
            (head, tasks) -> {
              AgentId standby = chosen.get(tasks.get(0));
              if (standby != null && (!heldBack || hasCopy(view, job, standby, tasks))) {
                add(copiers, standby, tasks);
              }
              AgentState owner = running.isEmpty() ? null : state.agent(running.get(head).agent());
              if (owner != null) {
                AgentState agent = standby == null ? null : state.agent(standby);
                standbys.add(Standby.of(view, job, tasks, owner, agent));
              }
            });
    return standbys;
  }

  private static boolean hasCopy(
      LeaderView view, JobState job, AgentId agent, List<TaskKey> tasks) {
    return tasks.stream().anyMatch(view.copies(agent, job.id())::containsKey);
  }

  private static void add(
      Map<AgentId, Set<TaskKey>> copiers, AgentId agent, Collection<TaskKey> tasks) {
    copiers.computeIfAbsent(agent, absent -> new LinkedHashSet<>()).addAll(tasks);
  }

  /** Returns the job's resumption after the latest change, or null if it has none. */
  private static @Nullable Resumption resumption(
      LeaderView view, JobState job, @Nullable Resumption before) {
    if (job.status() == JobStatus.RESTARTING) {
      boolean prompt =
          job.budget().failuresInRow() == 0 || RestartPause.followsLostAgent(view.state(), job);
      return prompt ? new Resumption(job.attemptNumber().next(), Long.MAX_VALUE) : null;
    }
    if (before == null || !before.attempt().equals(job.attemptNumber())) {
      return null;
    }
    return job.status() == JobStatus.RUNNING && before.checkpointMillis() == Long.MAX_VALUE
        ? new Resumption(
            before.attempt(), view.elapsedMillis() + Resumption.FIRST_CHECKPOINT_MILLIS)
        : before;
  }
}
