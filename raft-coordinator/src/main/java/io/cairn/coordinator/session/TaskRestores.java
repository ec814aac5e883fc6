package io.cairn.coordinator.session;

import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.leader.CodeChange;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.AttemptState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.FormerVersion;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.rules.changes.ChangeRules;
import io.cairn.coordinator.state.rules.changes.RollbackRules;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.OperatorRestore;
import io.cairn.protocol.v1.TaskRestore;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Completes the message that deploys a job's tasks on an agent, by adding the snapshots that those
 * tasks must restore. If the job has completed a checkpoint of its own, the snapshots come from
 * that checkpoint. Otherwise they come from the savepoint or checkpoint that the user named when
 * submitting the job. That savepoint or checkpoint may belong to another cluster. This class has no
 * side effects.
 */
final class TaskRestores {
  private final JobGraph graph;
  private final JobGraph graphThen;

  /**
   * Gives the snapshot of each task of {@link #graphThen}, or null if that is not known any more.
   */
  private final IntFunction<@Nullable SnapshotHandle> handles;

  private TaskRestores(
      JobState job, JobGraph graphThen, IntFunction<@Nullable SnapshotHandle> handles) {
    this.graph = job.spec().graph();

    this.graphThen = graphThen;
    this.handles = handles;
  }

  /**
   * Adds the snapshots for one agent's tasks. Returns false if the checkpoint no longer exists.
   *
   * @param tasks the tasks that begin on that agent, in ascending order
   */
  static boolean add(
      Deploy.Builder deploy,
      ClusterState state,
      JobState job,
      AttemptState attempt,
      List<Integer> tasks) {
    CheckpointId from = attempt.restoreFrom();
    deploy.setNewCode(job.versions().starting() != null);
    deploy.setKeepLaterTransactions(RollbackRules.needsLaterTransactions(job));
    deploy.setRescaleOnTrial(ChangeRules.isRescaleOnTrial(state, job));
    CutReturn back = job.versions().starting() == null ? null : job.versions().returning();
    deploy.setCutContinued(back != null && RollbackRules.returnsToContinuedCut(state, job));
    RestoreOrigin origin = back == null ? job.savepoints().origin() : back.origin();
    if (from.isNone() && origin != null) {
      return addOrigin(deploy, state, job, origin, tasks);
    }
    ForeignCheckpoint foreign = job.savepoints().foreign();
    if (from.isNone() && foreign != null) {
      return addForeign(deploy, job, foreign, tasks);
    }
    deploy.setRestoreCheckpoint(from.value());
    if (from.isNone()) {
      deploy.setBeginsName(job.savepoints().beginsName());
      return true;
    }
    CheckpointState cut = job.checkpoint(from);
    if (cut == null) {
      return false;
    }
    deploy.setTransactionsCommitted(isCommitted(job, cut));
    SavepointInfo info = cut.savepoint();
    if (info != null) {
      deploy.setRestoreRoot(StorePaths.checkpoint(job.id(), cut));
    }
    SortedSet<String> dropped = addDropped(deploy, job, cut);
    addRollback(deploy, job, job, cut, dropped, tasks);
    return new TaskRestores(job, job.graphOf(cut), task -> handle(cut, task))
        .addShare(deploy, tasks, dropped);
  }

  /**
   * Returns whether a later version has completed a checkpoint, before which its sinks committed
   * this one. A rollback may come a day later, when readers have moved the committed files away.
   */
  private static boolean isCommitted(JobState job, CheckpointState cut) {
    FormerVersion writer = job.versions().of(cut.attempt());
    return writer != null && writer.replaced() && !writer.abandoned() && cut.kind().isProgress();
  }

  /**
   * Tells the agent whether other code has written the checkpoint, and which single states the
   * upgrades since then have dropped. Returns everything that they have dropped.
   */
  private static SortedSet<String> addDropped(
      Deploy.Builder deploy, JobState job, CheckpointState cut) {
    SortedSet<String> dropped = new TreeSet<>();
    FormerVersion writer = job.versions().of(cut.attempt());
    if (writer != null && writer.replaced()) {
      deploy.setNewCode(true);
      dropped.addAll(writer.dropped());
    }
    Upgrade upgrade = job.versions().starting();
    CutReturn back = upgrade == null ? null : upgrade.toCut();
    if (back != null) {
      dropped = back.origin().dropped(); // It gets back what the later versions have dropped.
    } else if (upgrade != null) {
      dropped.addAll(upgrade.request().dropped());
    }
    deploy.addAllDroppedStates(dropped.stream().filter(RestoreWish::isState).toList());
    return dropped;
  }

  private static boolean hasFinishedAt(JobState job, CheckpointState cut) {
    return job.status() == JobStatus.FINISHED && job.newestCompleted().equals(cut.id());
  }

  /** No task restores a dropped operator, so one agent searches it for unfinished work. */
  private static void addRollback(
      Deploy.Builder deploy,
      JobState job,
      JobState writer,
      CheckpointState cut,
      SortedSet<String> dropped,
      List<Integer> tasks) {
    if (CodeChange.isRollback(job)) {
      CodeChange change = CodeChange.toStart(job, writer, cut, dropped, tasks.contains(0));
      deploy.setChange(RecordCodec.encode(change, io.cairn.protocol.v1.CodeChange.parser()));
    }
  }

  private static boolean addOrigin(
      Deploy.Builder deploy,
      ClusterState state,
      JobState job,
      RestoreOrigin origin,
      List<Integer> tasks) {
    JobState source = state.job(origin.job());
    CheckpointState cut = source == null ? null : source.checkpoint(origin.savepoint());
    if (source == null || cut == null) {
      return false;
    }
    SavepointInfo info = cut.savepoint();
    deploy
        .setRestoreCheckpoint(cut.id().value())
        .setRestoreOtherJob(true)
        .setLeaveTransactions(origin.leavesTransactions())
        .setTransactionsCommitted(
            isCommitted(source, cut)
                || (job.versions().returning() != null && hasFinishedAt(source, cut)))
        .setNewCode(deploy.getNewCode() || origin.unproven())
        .addAllDroppedStates(origin.droppedStates())
        .setRestoreRoot(
            info == null ? StorePaths.job(source.id()) : StorePaths.checkpoint(source.id(), cut));
    SortedSet<String> dropped = new TreeSet<>(job.versions().droppedOnProbation());
    deploy.addAllDroppedStates(dropped.stream().filter(RestoreWish::isState).toList());
    addRollback(
        deploy,
        job,
        source,
        cut,
        job.versions().starting() == null ? origin.dropped() : dropped,
        tasks);
    dropped.addAll(origin.dropped());
    return new TaskRestores(job, source.graphOf(cut), task -> handle(cut, task))
        .addShare(deploy, tasks, dropped);
  }

  /**
   * Adds the snapshots that the tasks on one agent must restore. Old and new tasks are matched by
   * their operator and their index within it, because the checkpoint's graph and the current graph
   * may number their tasks differently.
   */
  private boolean addShare(Deploy.Builder deploy, List<Integer> tasks, SortedSet<String> dropped) {
    if (graph.assignsState()
        && (deploy.getNewCode() || deploy.getRestoreOtherJob())
        && !tasks.isEmpty()
        && !addWholeJob(deploy, dropped)) {
      return false;
    }
    int first = 0;
    int next = 0;
    for (OperatorNode operator : graph.operators()) {
      int end = first + operator.parallelism();
      int from = next;
      while (next < tasks.size() && tasks.get(next) < end) {
        next++;
      }
      OperatorNode then = from == next ? null : graphThen.operator(operator.id());
      if (then != null
          && !dropped.contains(operator.id())
          && !addOperator(deploy, tasks.subList(from, next), operator, then, first)) {
        return false;
      }
      first = end;
    }
    return true;
  }

  /** Adds the snapshots of all old tasks, for a job that assigns its state itself. */
  private boolean addWholeJob(Deploy.Builder deploy, SortedSet<String> dropped) {
    return graphThen.operators().stream()
        .filter(then -> !dropped.contains(then.id()))
        .allMatch(then -> addAll(deploy::addRestoredJob, then, graphThen.firstTask(then.id())));
  }

  private boolean addOperator(
      Deploy.Builder deploy, List<Integer> tasks, OperatorNode now, OperatorNode then, int first) {
    int firstThen = graphThen.firstTask(then.id());
    if (now.parallelism() != then.parallelism()) {
      return addAll(deploy::addOperators, then, firstThen);
    }
    for (int task : tasks) {
      int former = firstThen + task - first;
      SnapshotHandle handle = handles.apply(former);
      if (handle == null) {
        return false;
      }
      TaskRestore.Builder restore =
          TaskRestore.newBuilder().setTask(task).setHandle(message(handle));
      deploy.addRestores(former == task ? restore : restore.setFormerTask(former));
    }
    return true;
  }

  /**
   * Adds the snapshots of another cluster's checkpoint. The job has the same operators as that
   * checkpoint, but may have been made smaller.
   */
  private static boolean addForeign(
      Deploy.Builder deploy, JobState job, ForeignCheckpoint foreign, List<Integer> tasks) {
    List<Integer> parallelism = job.savepoints().foreignParallelism();
    JobGraph now = job.spec().graph();
    JobGraph then = parallelism.isEmpty() ? now : now.withParallelism(parallelism);
    if (foreign.handles().size() != then.taskCount()) {
      return false;
    }
    deploy
        .setRestoreCheckpoint(foreign.checkpoint().value())
        .setRestoreOtherJob(true)
        .setRestoreStore(foreign.store())
        .setRestoreRoot(foreign.directory());
    return new TaskRestores(job, then, foreign.handles()::get)
        .addShare(deploy, tasks, new TreeSet<>());
  }

  /**
   * Adds the snapshots of all old tasks of a rescaled operator. Each new task takes its share from
   * them.
   */
  private boolean addAll(Consumer<OperatorRestore> deploy, OperatorNode then, int firstThen) {
    OperatorRestore.Builder restore =
        OperatorRestore.newBuilder().setOperator(then.id()).setFirstTask(firstThen);
    for (int instance = 0; instance < then.parallelism(); instance++) {
      SnapshotHandle handle = handles.apply(firstThen + instance);
      if (handle == null) {
        return false;
      }
      restore.addHandles(message(handle));
    }
    deploy.accept(restore.build());
    return true;
  }

  private static @Nullable SnapshotHandle handle(CheckpointState cut, int taskThen) {
    TaskProgress row = cut.tasks().get(taskThen);
    return row == null ? null : row.handle();
  }

  private static io.cairn.protocol.v1.SnapshotHandle message(SnapshotHandle handle) {
    return RecordCodec.encode(handle, io.cairn.protocol.v1.SnapshotHandle.parser());
  }
}
