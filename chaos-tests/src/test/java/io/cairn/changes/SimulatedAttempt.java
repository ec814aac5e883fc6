package io.cairn.changes;

import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.hosting.ViewRules;
import io.cairn.agent.runtime.SteppedAttempt;
import io.cairn.agent.runtime.TaskDirectories;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.snapshot.JobPaths;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskPlace;
import io.cairn.agent.upgrade.DirectChecks;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobPlan;
import io.cairn.coordinator.codec.RecordCodec;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.local.StateRestore;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.OperatorRestore;
import io.cairn.protocol.v1.TaskRestore;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.snapshot.LocalFiles;
import io.cairn.storage.snapshot.RestoreRequest;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.SnapshotRestore;
import io.cairn.storage.snapshot.StoredSnapshot;
import io.cairn.storage.snapshot.UploadListener;
import io.cairn.storage.snapshot.UploadRequest;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the real tasks of one deployment, a few records at a time, and reports as an agent does. */
final class SimulatedAttempt implements TaskDirectories, TaskListener {
  private final Deploy deploy;
  private final Host host;
  private final JobId job;
  private final Attempt attempt;
  private final Path directory;
  private final Queue<Event> reports = new ConcurrentLinkedQueue<>();
  private SteppedAttempt tasks;
  private JobView told;

  /** What the attempts of the agent share. */
  record Host(BlobStore store, SegmentUploader uploader, StateResources resources, Path work) {}

  SimulatedAttempt(Deploy deploy, Host host) {
    this.deploy = deploy;
    this.host = host;
    this.job = new JobId(deploy.getJobId());
    this.attempt = new Attempt(deploy.getAttempt());
    this.directory = host.work().resolve(job + "-" + deploy.getAttempt());
  }

  boolean isOf(JobState state) {
    return state.id().equals(job) && state.attemptNumber().equals(attempt);
  }

  void start(Job code, JobState state, long wallMillis) throws Exception {
    JobArguments arguments = JobArguments.of(state.spec().arguments());
    JobDefinition definition =
        JobDefinition.of(code, arguments)
            .withParallelism(
                state.spec().graph().operators().stream().map(OperatorNode::parallelism).toList());
    JobPlan plan = definition.plan();
    try {
      DirectChecks.beforeStart(host.store(), deploy);
      restore(plan);
      AttemptSpec spec =
          new AttemptSpec(
              "cluster-1",
              deploy.getJobId(),
              deploy.getAttempt(),
              definition,
              arguments,
              deploy.getRestoreOtherJob() ? 0 : deploy.getRestoreCheckpoint(),
              deploy.getLeaveTransactions(),
              Collections.nCopies(
                  plan.tasks(), new TaskPlace("a1", new DataAddress("localhost", 1), 0)),
              0,
              new InheritedStates(
                      deploy.getNewCode(),
                      Set.copyOf(deploy.getDroppedStatesList()),
                      deploy.getTransactionsCommitted())
                  .inRollback(deploy.getChange().getRollback()),
              deploy.getFormatLevel(),
              Map.of(),
              deploy.getSpec().getName(),
              /* beginsName= */ false);
      tasks = new SteppedAttempt(spec, host.resources(), this, this);
      IntStream.range(0, plan.tasks()).forEach(this::running);
      tasks.start(wallMillis);
    } catch (Exception e) {
      reports.clear();
      fail(e);
    }
  }

  private void restore(JobPlan plan) throws IOException {
    for (TaskRestore restore : deploy.getRestoresList()) {
      download(restore.getHandle(), state(restore.getTask()));
    }
    for (OperatorRestore restore : deploy.getOperatorsList()) {
      int index = plan.indexOf(restore.getOperator());
      int parallelism = plan.nodes().get(index).parallelism();
      var rescale =
          new StateRestore.Operator(
              (old, target) -> download(restore.getHandles(old), target),
              restore.getHandlesCount(),
              parallelism,
              plan.keyGroups());
      for (int instance = 0; instance < parallelism; instance++) {
        rescale.restore(instance, host.resources(), state(plan.firstTask(index) + instance));
      }
    }
  }

  private void download(io.cairn.protocol.v1.SnapshotHandle handle, Path target)
      throws IOException {
    String root =
        deploy.getRestoreRoot().isEmpty() ? JobPaths.root(job.value()) : deploy.getRestoreRoot();
    var unused =
        new SnapshotRestore(host.store())
            .restore(
                new RestoreRequest(root, "task", SnapshotHandles.fromWire(handle), target, null),
                LocalFiles.NONE);
  }

  /** Gives each chain one turn. The source is faster than the others, which causes backpressure. */
  void step(JobView view, Duration time, long wallMillis, Random random) throws Exception {
    if (tasks == null) {
      return;
    }
    if (!view.equals(told)) {
      told = view;
      tasks.tell(ViewRules.orders(view));
    }
    tasks.pass(time);
    tasks.clock(wallMillis);
    try {
      for (int chain = 0; chain < tasks.chains(); chain++) {
        var unused = tasks.turn(chain, 1 + random.nextInt(4));
      }
    } catch (Exception e) {
      fail(e);
    }
  }

  private void fail(Exception thrown) throws Exception {
    stop();
    Throwable cause = thrown instanceof TaskException ? thrown.getCause() : thrown;
    reports.add(
        new JobEvent.TaskStatusUpdate(
            job,
            attempt,
            0,
            TaskPhase.FAILED,
            CheckpointId.NONE,
            TaskFailure.reasonOf(cause),
            SalvageWait.NONE,
            cause instanceof IncompatibleStateException,
            false,
            "",
            false,
            false));
  }

  List<Event> takeReports() {
    return Stream.generate(reports::poll).takeWhile(Objects::nonNull).toList();
  }

  void stop() throws Exception {
    if (tasks != null) {
      tasks.stop();
      tasks = null;
    }
  }

  @Override
  public Path state(int task) {
    return directory.resolve("state-" + task);
  }

  @Override
  public Path snapshot(int task, long checkpointId) {
    return directory.resolve("snapshot-" + task + "-" + checkpointId);
  }

  @Override
  public void snapshot(int task, TaskSnapshot snapshot) {
    StoredSnapshot stored =
        host.uploader()
            .upload(
                new UploadRequest(
                    JobPaths.root(job.value()),
                    snapshot.checkpointId(),
                    attempt.value(),
                    "a1",
                    "task/" + task,
                    snapshot.local(),
                    null,
                    UploadListener.NONE))
            .join();
    reports.add(
        new CheckpointEvent.CheckpointComplete(
            job,
            attempt,
            task,
            new CheckpointId(snapshot.checkpointId()),
            RecordCodec.decode(SnapshotHandle.class, SnapshotHandles.toWire(stored)),
            SnapshotStats.of(0, 0, 0, 0, snapshot.inFlightBytes())));
  }

  @Override
  public void running(int task) {
    report(task, TaskPhase.RUNNING);
  }

  @Override
  public void endOfInput(int task) {
    report(task, TaskPhase.END_OF_INPUT);
  }

  private void report(int task, TaskPhase phase) {
    reports.add(new JobEvent.TaskStatusUpdate(job, attempt, task, phase, CheckpointId.NONE, ""));
  }

  @Override
  public void barrierTaken(int task, long checkpointId) {}

  @Override
  public void declined(int task, long checkpointId, String reason) {
    throw new AssertionError("task " + task + " has declined a checkpoint: " + reason);
  }

  @Override
  public void committed(int task, long checkpointId, long tookMillis) {
    reports.add(
        new CheckpointEvent.SinkCommitted(job, attempt, task, new CheckpointId(checkpointId)));
  }

  /** A {@link SteppedAttempt} throws its failures instead. */
  @Override
  public void failed(TaskFailure failure) {}
}
