package io.cairn.coordinator.leader;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.rules.changes.RollbackRules;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.StorePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What an agent needs to check a new version of a job against the state that it would start from.
 * The components are those of the message of the same name in check.proto.
 */
public record JobCheck(
    @Field(1) String clusterId,
    @Field(2) int formatLevel,
    @Field(3) List<Integer> parallelism,
    @Field(4) String root,
    @Field(5) List<Snapshot> snapshots,
    @Field(6) List<String> droppedStates,
    @Field(7) List<Snapshot> otherSnapshots,
    @Field(8) @Nullable CodeChange change,
    @Field(9) boolean cutContinued) {

  /**
   * The room for {@link #otherSnapshots}, a quarter of a message. It is enough for 5,000 tasks. A
   * task that is left out checks its own state when the new version starts.
   */
  private static final int MAX_OTHER_BYTES = 1 << 20;

  /** About the most that a snapshot takes in the message. */
  private static final int SNAPSHOT_BYTES = 200;

  /** The snapshot of one task of an operator. */
  public record Snapshot(@Field(1) String operator, @Field(2) SnapshotHandle handle) {}

  /**
   * What the agent has found about one operator.
   *
   * @param result the number of the constant of {@code OperatorCheck.Result}
   */
  public record Result(
      @Field(1) String operator,
      @Field(2) int result,
      @Field(3) String detail,
      @Field(4) List<Finding> findings) {}

  /** Something that users should know, although the operator can run. */
  public record Finding(@Field(1) String kind, @Field(2) String text) {}

  /**
   * Returns the check against the newest checkpoint of a job. If the job has completed none, the
   * check is against the checkpoint that the job starts from.
   *
   * @param graph the graph of the new version
   * @param dropped the operators and states that the new version does not get
   * @param rollback whether the new version is a previous one that gets today's state
   */
  public static JobCheck of(
      ClusterState state, JobId id, JobGraph graph, List<String> dropped, boolean rollback) {
    JobState job = state.job(id);
    Set<String> without = new TreeSet<>(dropped);
    CheckpointState cut = job == null ? null : job.checkpoint(job.newestCompleted());
    RestoreOrigin origin = job == null || cut != null ? null : job.savepoints().origin();
    CutReturn back = job == null ? null : job.versions().returning();
    boolean continued = job != null && RollbackRules.returnsToContinuedCut(state, job);
    origin = back == null ? origin : back.origin();
    without.addAll(job == null ? List.of() : job.versions().droppedOnProbation());
    if (origin != null) {
      job = state.job(origin.job());
      cut = job == null ? null : job.checkpoint(origin.savepoint());
      without.addAll(origin.dropped());
    }
    List<Snapshot> snapshots = new ArrayList<>();
    List<Snapshot> others = new ArrayList<>();
    String root = "";
    if (job != null && cut != null) {
      root =
          cut.savepoint() == null ? StorePaths.job(job.id()) : StorePaths.checkpoint(job.id(), cut);
      // A job that assigns its state itself also looks at the operators that it no longer has.
      for (OperatorNode operator : (graph.assignsState() ? job.graphOf(cut) : graph).operators()) {
        SnapshotHandle handle = firstHandle(job.graphOf(cut), cut, operator.id());
        if (handle != null && !without.contains(operator.id())) {
          snapshots.add(new Snapshot(operator.id(), handle.withIndexOnly()));
          others.addAll(otherTasks(job.graphOf(cut), cut, operator));
        }
      }
    }
    return new JobCheck(
        state.clusterId(),
        state.members().format(),
        graph.operators().stream().map(OperatorNode::parallelism).toList(),
        root,
        snapshots,
        without.stream().filter(name -> name.contains("/")).toList(),
        asManyAsFit(others),
        job == null || cut == null
            ? null
            : CodeChange.toCheck(state.existing(id), job, cut, without, rollback),
        continued);
  }

  private static List<Snapshot> otherTasks(JobGraph then, CheckpointState cut, OperatorNode now) {
    OperatorNode old = then.operator(now.id());
    List<Snapshot> found = new ArrayList<>();
    int tasks = old == null || old.kind() != OperatorNode.Kind.TRANSFORM ? 0 : old.parallelism();
    for (int instance = 1; instance < tasks; instance++) {
      TaskProgress row = cut.tasks().get(then.firstTask(now.id()) + instance);
      if (row != null && row.handle() != null) {
        found.add(new Snapshot(now.id(), row.handle().withIndexOnly()));
      }
    }
    return found;
  }

  /** A snapshot that is inline is left out, because a state that small is rewritten at once. */
  private static List<Snapshot> asManyAsFit(List<Snapshot> all) {
    return all.stream()
        .filter(one -> one.handle().segment().isPresent())
        .limit(MAX_OTHER_BYTES / SNAPSHOT_BYTES)
        .toList();
  }

  private static @Nullable SnapshotHandle firstHandle(
      JobGraph then, CheckpointState cut, String id) {
    TaskProgress row = then.operator(id) == null ? null : cut.tasks().get(then.firstTask(id));
    return row == null ? null : row.handle();
  }
}
