package io.cairn.coordinator.leader;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.FormerVersion;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.changes.UpgradeCut;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What an agent needs to find the unfinished work that a change of a job's code would lose. The
 * components are those of the message of the same name in check.proto.
 */
public record CodeChange(
    @Field(1) boolean rollback,
    @Field(2) List<String> dropped,
    @Field(3) boolean runs,
    @Field(4) boolean takesCut,
    @Field(5) List<FormerTask> tasks) {

  /**
   * The most snapshots that a check searches. They take at most 400 KB in its message, and some
   * seconds to read. The start of the new version finds what the others hold.
   */
  private static final int MAX_CHECKED_TASKS = 256;

  /** The snapshot of one task of the old version. */
  public record FormerTask(
      @Field(1) String operator,
      @Field(2) int instance,
      @Field(3) int parallelism,
      @Field(4) SnapshotHandle handle,
      @Field(5) boolean committed) {}

  /**
   * Describes a change for the check before it.
   *
   * @param job the job with its pending upgrade, or the job that a submission would create
   * @param writer the job that has taken the checkpoint
   */
  static CodeChange toCheck(
      JobState job,
      JobState writer,
      CheckpointState cut,
      Collection<String> dropped,
      boolean rollback) {
    boolean runs = job.attempt() != null && job.versions().returning() == null;
    boolean takesCut = runs && job.status() != JobStatus.HELD && job.budget().failuresInRow() <= 1;
    Set<String> losing = operatorsOf(dropped);
    JobGraph then = writer.graphOf(cut);
    // The first tasks come first, so that the limit leaves no operator out.
    List<FormerTask> tasks =
        tasksOf(writer, cut, isCommittedByOthers(job, writer, cut), rollback ? losing : Set.of())
            .stream()
            .filter(
                task ->
                    !takesCut
                        || task.instance() == 0
                        || losing.contains(task.operator())
                        || hasInFlightRecords(cut, then, task))
            .sorted(Comparator.comparingInt(FormerTask::instance))
            .limit(MAX_CHECKED_TASKS)
            .toList();
    return new CodeChange(rollback, List.copyOf(dropped), runs, takesCut, tasks);
  }

  /**
   * Describes a rollback for the start of the previous version.
   *
   * @param searches whether this agent is the one that searches the dropped states
   */
  public static CodeChange toStart(
      JobState job,
      JobState writer,
      CheckpointState cut,
      Collection<String> dropped,
      boolean searches) {
    Set<String> losing = operatorsOf(dropped);
    losing.removeIf(operator -> dropped.contains(operator + UpgradeRequest.UNFINISHED));
    // An upgrade does not switch over before the sinks that it drops have committed.
    boolean committed =
        (job.versions().starting() != null && job.id().equals(writer.id()))
            || isCommittedByOthers(job, writer, cut);
    List<FormerTask> tasks = searches ? tasksOf(writer, cut, committed, losing) : List.of();
    return new CodeChange(
        true,
        List.copyOf(dropped),
        false,
        false,
        tasks.stream().filter(task -> losing.contains(task.operator())).toList());
  }

  /** Returns whether a job starts a previous version on the state of a later one. */
  public static boolean isRollback(JobState job) {
    Upgrade upgrade = job.versions().starting();
    if (upgrade != null || job.versions().returning() != null) {
      return upgrade != null && upgrade.request().step().returnsTo() > 0 && upgrade.toCut() == null;
    }
    VersionHistory history = job.versions().history();
    PreviousVersion left = history.version(history.present() - 1);
    RestoreOrigin origin = job.savepoints().origin();
    return left != null
        && left.returnedTo() > 0
        && origin != null
        && job.newestCompleted().isNone()
        && origin.job().equals(left.job())
        && origin.savepoint().equals(left.cut());
  }

  /** Returns the operators that lose all or some of their state. */
  public static SortedSet<String> operatorsOf(Collection<String> dropped) {
    return dropped.stream()
        .map(RestoreWish::operatorOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isCommittedByOthers(JobState job, JobState writer, CheckpointState cut) {
    RestoreOrigin origin = job.savepoints().origin();
    FormerVersion version = writer.versions().of(cut.attempt());
    return (origin != null && origin.job().equals(writer.id()) && origin.leavesTransactions())
        || (version != null && version.replaced() && !version.abandoned());
  }

  private static boolean hasInFlightRecords(CheckpointState cut, JobGraph then, FormerTask task) {
    TaskProgress row = cut.tasks().get(then.firstTask(task.operator()) + task.instance());
    return row != null && row.stats().overtakenBytes() > 0;
  }

  /** A source counts only if a rollback drops its state. A Flink job checks its state itself. */
  private static List<FormerTask> tasksOf(
      JobState writer, CheckpointState cut, boolean allCommitted, Set<String> losing) {
    JobGraph then = writer.graphOf(cut);
    Map<String, CheckpointId> commits = UpgradeCut.committed(writer);
    List<FormerTask> tasks = new ArrayList<>();
    for (TaskProgress row : cut.tasks().values()) {
      OperatorNode operator = then.operatorOf(row.task());
      boolean counts = !then.isSource(row.task()) || losing.contains(operator.id());
      if (row.handle() != null && counts && !then.assignsState()) {
        boolean committed =
            allCommitted
                || commits.getOrDefault(operator.id(), CheckpointId.NONE).compareTo(cut.id()) >= 0;
        tasks.add(
            new FormerTask(
                operator.id(),
                row.task() - then.firstTask(operator.id()),
                operator.parallelism(),
                row.handle().withIndexOnly(),
                committed));
      }
    }
    return tasks;
  }
}
