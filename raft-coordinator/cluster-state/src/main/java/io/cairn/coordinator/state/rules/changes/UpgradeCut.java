package io.cairn.coordinator.state.rules.changes;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.rules.jobs.JobRules;
import io.cairn.coordinator.state.value.AttemptTask;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a new version of a job can start from the job's newest checkpoint without losing
 * anything. This class has no side effects.
 */
public final class UpgradeCut {

  /**
   * How long a sink that is dropped gets to deliver its output, before the sources go on or the
   * user's consent to the loss applies. It outlasts the restart of a server.
   */
  static final long DELIVERY_MILLIS = 30_000;

  private UpgradeCut() {}

  /** Returns why the new version cannot start from the newest checkpoint, or null if it can. */
  static @Nullable String obstacle(ClusterState state, JobState job, Upgrade upgrade) {
    UpgradeRequest request = upgrade.request();
    boolean safe = state.hasLevel(RuleLevel.SAFE_CHANGES);
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    if (newest == null) {
      // The agents search what a rollback drops, which they cannot in another cluster's store.
      boolean searched =
          safe && request.step().returnsTo() > 0 && job.savepoints().foreign() == null;
      return searched ? null : withoutCheckpoint(job, request);
    }
    String sink =
        uncommittedSink(
            job,
            id ->
                dropsSink(request, id)
                    && !(safe && isGivenUp(job, upgrade, id, state.elapsedMillis())));
    if (sink != null) {
      return sink
          + " has not committed checkpoint "
          + newest.id()
          + ", and the new version drops its state; "
          + (safe
              ? "let it deliver, or accept the loss of its output with "
                  + consent(request, RestoreWish.operatorOf(sink))
              : "keep that sink in this upgrade");
    }
    JobGraph graph = job.graphOf(newest);
    for (TaskProgress row : newest.tasks().values()) {
      String operator = graph.operatorOf(row.task()).id();
      if (row.stats().overtakenBytes() > 0
          && request.dropped().contains(operator)
          && !(safe && request.acceptsLossOf(operator))) {
        return graph.taskName(row.task())
            + " has in-flight records in checkpoint "
            + newest.id()
            + ", and the new version drops it; "
            + (safe
                ? "accept their loss with " + consent(request, operator)
                : "keep that operator in this upgrade");
      }
    }
    return null;
  }

  private static String consent(UpgradeRequest request, String operator) {
    return "--drop-state "
        + operator
        + (request.step().returnsTo() > 0 && request.dropped().contains(operator)
            ? ""
            : UpgradeRequest.UNFINISHED);
  }

  private static boolean dropsSink(UpgradeRequest request, String id) {
    JobGraph next = request.spec().graph();
    return request.dropsStateOf(id) || (next.assignsState() && next.operator(id) == null);
  }

  /** A sink whose state the user drops still gets some time, because nothing is lost then. */
  private static boolean isGivenUp(JobState job, Upgrade upgrade, String sink, long nowMillis) {
    UpgradeRequest request = upgrade.request();
    return request.acceptsLossOf(sink)
        && (request.dropped().contains(sink + UpgradeRequest.UNFINISHED)
            || nowMillis - upgrade.requestedElapsedMillis()
                >= Math.min(request.timeoutMillis(), DELIVERY_MILLIS)
            || job.status() == JobStatus.HELD
            || JobRules.isExhausted(job));
  }

  /**
   * Returns whether the cut must wait for a sink that is dropped, and has not delivered the output
   * that it had when the upgrade was requested. The sources would otherwise stand still for as long
   * as that sink takes.
   */
  public static boolean awaitsSink(
      ClusterState state, JobState job, Upgrade upgrade, long nowMillis) {
    return state.hasLevel(RuleLevel.SAFE_CHANGES)
        && committed(job).entrySet().stream()
            .anyMatch(
                sink ->
                    dropsSink(upgrade.request(), sink.getKey())
                        && !isGivenUp(job, upgrade, sink.getKey(), nowMillis)
                        && isBehind(job, sink.getValue(), upgrade.requestedElapsedMillis()));
  }

  private static boolean isBehind(JobState job, CheckpointId committed, long sinceMillis) {
    CheckpointState last = job.checkpoint(committed);
    return committed.compareTo(job.newestCompleted()) < 0
        && (last == null || last.endedElapsedMillis() < sinceMillis);
  }

  /** Returns the checkpoint that all tasks of each sink have committed in the newest attempt. */
  public static SortedMap<String, CheckpointId> committed(JobState job) {
    SortedMap<String, CheckpointId> least = new TreeMap<>();
    AttemptState attempt = job.attempt();
    JobGraph ran = job.graphOf(job.attemptNumber());
    for (int task : ran.sinks()) {
      AttemptTask row = attempt == null ? null : attempt.tasks().get(task);
      least.merge(
          ran.operatorOf(task).id(),
          row == null ? CheckpointId.NONE : row.committed(),
          (a, b) -> a.compareTo(b) < 0 ? a : b);
    }
    return least;
  }

  /**
   * Handles a job that would still restore what it was submitted from. Nothing is known about the
   * output in that state. The snapshots of another cluster are assigned to tasks by number.
   */
  private static @Nullable String withoutCheckpoint(JobState job, UpgradeRequest request) {
    boolean foreign = job.savepoints().foreign() != null;
    boolean sameTasks =
        job.savepoints().foreignParallelism().isEmpty()
            && request.spec().graph().operators().equals(job.spec().graph().operators());
    boolean restores = foreign || job.savepoints().origin() != null;
    return (restores && !request.dropped().isEmpty()) || (foreign && !sameTasks)
        ? "the job has completed no checkpoint since it was restored; cancel it, and restore the"
            + " new version instead"
        : null;
  }

  /** Returns whether the newest checkpoint holds no in-flight records. */
  static boolean isAligned(JobState job) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return newest == null || newest.tally().stats().overtakenBytes() == 0;
  }

  /**
   * Returns the name of a sink task that has not confirmed its commit of the newest checkpoint, or
   * null if there is none. Only the operators whose ids match the predicate count.
   */
  static @Nullable String uncommittedSink(JobState job, Predicate<String> counts) {
    AttemptState attempt = job.attempt();
    JobGraph ran = job.graphOf(job.attemptNumber());
    for (OperatorNode sink : job.spec().graph().operators()) {
      if (sink.kind() != OperatorNode.Kind.SINK || !counts.test(sink.id())) {
        continue;
      }
      OperatorNode then = ran.operator(sink.id());
      if (attempt == null || then == null) {
        return sink.id();
      }
      int first = ran.firstTask(sink.id());
      for (int task = first; task < first + then.parallelism(); task++) {
        AttemptTask row = attempt.tasks().get(task);
        if (row == null || row.committed().compareTo(job.newestCompleted()) < 0) {
          return ran.taskName(task);
        }
      }
    }
    return null;
  }
}
