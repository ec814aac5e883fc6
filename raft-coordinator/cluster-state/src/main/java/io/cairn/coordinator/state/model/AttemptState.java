package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.Hashed;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.graph.FailoverRegions;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.RegionAttempts;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.NotStored;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The newest {@linkplain Attempt attempt} of a job. If only some failover regions fail, the others
 * keep running into the next attempt. A region is called down while it is stopped and others run.
 *
 * @param number the attempt's number, which increases within its job
 * @param status the attempt's status
 * @param restoreFrom the checkpoint that its tasks restore, or NONE if the job has no checkpoint of
 *     its own
 * @param placement the agent of each task, in task order
 * @param placementHash the hash of the placement, which is computed once
 * @param tasks what the tasks have reported; a task that has not reported yet is absent
 * @param running number of tasks that have reported RUNNING or END_OF_INPUT
 * @param sourcesAtEnd number of source tasks that have reported END_OF_INPUT
 * @param finalCompleted the checkpoint with which the job ends, once it has completed; NONE until
 *     then
 * @param sinksDone the number of sink tasks that have committed that checkpoint
 * @param checkpointFailures the number of checkpoints that failed in a row; they are counted only
 *     while the policy limits their number
 * @param regions the attempt with which each failover region started
 * @param relocating whether its sources have been told to stop so that the job can take a
 *     checkpoint and move to other agents
 * @param displaced whether another job has started while this attempt was over and its job had no
 *     claim to its slots. The job does not get that claim back if its agents return
 * @param destination the number of slots on each agent to which a user has asked the job to move,
 *     or empty if nobody has
 */
@Editable
@Field(5)
public record AttemptState(
    @Field(1) Attempt number,
    @Field(2) AttemptStatus status,
    @Field(3) CheckpointId restoreFrom,
    @Field(4) List<Placement> placement,
    @NotStored("computed from the placement") long placementHash,
    @NotStored("records of their own follow") HashedMap<Integer, AttemptTask> tasks,
    @Field(5) int running,
    @Field(6) int sourcesAtEnd,
    @Field(7) CheckpointId finalCompleted,
    @Field(8) int sinksDone,
    @Field(9) int checkpointFailures,
    @Field(10) boolean relocating,
    @Field(level = 5) RegionAttempts regions,
    @Field(value = 13, level = RuleLevel.KEPT_SLOTS) boolean displaced,
    @Field(value = 14, level = RuleLevel.POOLS) SortedMap<String, Integer> destination)
    implements Hashed, AttemptStateEdit.With {

  /** Creates a new attempt with the status DEPLOYING. */
  public static AttemptState deploying(
      Attempt number, CheckpointId restoreFrom, List<Placement> placement) {
    List<Placement> copy = List.copyOf(placement);
    return new AttemptState(
        number,
        AttemptStatus.DEPLOYING,
        restoreFrom,
        copy,
        hashOf(copy),
        HashedMap.empty(),
        0,
        0,
        CheckpointId.NONE,
        0,
        0,
        false,
        RegionAttempts.of(number),
        false,
        Collections.emptySortedMap());
  }

  /**
   * Returns the next attempt, which restarts only the failover regions that are down.
   *
   * @param graph the job's graph, which must not have changed
   */
  public AttemptState next(
      Attempt next, CheckpointId restore, List<Placement> places, JobGraph graph) {
    AttemptState fresh = deploying(next, restore, places);
    return fresh
        .with()
        .tasks(tasks)
        .running(running)
        .sourcesAtEnd(countAtEnd(tasks, graph))
        .regions(regions.begun(next))
        .done();
  }

  /**
   * Returns a copy of this attempt with the status FAILED, in which only the given failover regions
   * are down. The other regions keep running.
   */
  public AttemptState partlyDown(Set<Integer> down, JobGraph graph) {
    FailoverRegions all = new FailoverRegions(graph);
    HashedMap<Integer, AttemptTask> left = tasks;
    for (AttemptTask task : tasks.values()) {
      left = down.contains(all.of(task.task())) ? left.minus(task.task()) : left;
    }
    return with()
        .status(AttemptStatus.FAILED)
        .tasks(left)
        .running(left.size())
        .sourcesAtEnd(countAtEnd(left, graph))
        .regions(regions.down(down))
        .done();
  }

  private static int countAtEnd(HashedMap<Integer, AttemptTask> tasks, JobGraph graph) {
    int count = 0;
    for (AttemptTask task : tasks.values()) {
      boolean ended = task.phase() == TaskPhase.END_OF_INPUT && graph.isSource(task.task());
      count += ended ? 1 : 0;
    }
    return count;
  }

  /** Returns whether some failover regions keep running although the attempt has failed. */
  public boolean isPartlyDown() {
    return status == AttemptStatus.FAILED && regions.isAnyDown();
  }

  /**
   * Returns whether the task is running or being deployed, and was started by the attempt {@code
   * began}. The task must exist in {@code graph}.
   */
  public boolean has(Attempt began, int task, JobGraph graph) {
    if (regions.isWhole()) {
      return status.isLive() && number.equals(began);
    }
    int region = new FailoverRegions(graph).of(task);
    return regions.attempt(region).equals(began)
        && (status.isLive() || (isPartlyDown() && !regions.isDown(region)));
  }

  /** Returns the hash of a placement, for {@link #placementHash}. */
  public static long hashOf(List<Placement> placement) {
    Hash64 hash = Hash64.of("placement");
    for (Placement place : placement) {
      hash.add(place.agent().value()).add(place.incarnation().value());
    }
    return hash.add(placement.size()).end();
  }

  /**
   * Returns a copy with another status for the whole attempt. Unless that status is DEPLOYING or
   * RUNNING, all failover regions count as stopped.
   */
  @Override
  public AttemptState withStatus(AttemptStatus to) {
    return with().status(to).regions(to.isLive() ? regions : regions.over()).done();
  }

  public AttemptState withTask(AttemptTask task, int nowRunning, int nowAtEnd) {
    return with()
        .tasks(tasks.plus(task.task(), task))
        .running(nowRunning)
        .sourcesAtEnd(nowAtEnd)
        .done();
  }

  public AttemptState withCommit(AttemptTask task, boolean ofFinal) {
    return with()
        .tasks(tasks.plus(task.task(), task))
        .sinksDone(ofFinal ? sinksDone + 1 : sinksDone)
        .done();
  }

  /**
   * Returns the hash. Fields that were added in later releases contribute only if they are set, so
   * that old logs keep their hashes.
   */
  @Override
  public long stateHash() {
    Hash64 hash = Hash64.of("attempt").add(number.value()).add(status.code());
    hash.add(restoreFrom.value()).add(placementHash).add(tasks.sum()).add(running);
    hash.add(sourcesAtEnd).add(finalCompleted.value()).add(sinksDone);
    if (checkpointFailures > 0) {
      hash.add("failures").add(checkpointFailures);
    }
    if (relocating) {
      hash.add("relocating");
    }
    if (displaced) {
      hash.add("displaced");
    }
    destination.forEach((agent, slots) -> hash.add(agent).add(slots));
    regions.addTo(hash);
    return hash.end();
  }
}
