package io.cairn.agent.report;

import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.snapshot.SnapshotPipeline;
import io.cairn.agent.uploads.SnapshotId;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Passes the events of running tasks on to the reporter, the snapshot pipeline and the metrics. The
 * tasks' threads call it.
 */
public final class TaskEvents implements TaskListener {

  private final Map<Integer, HostedTask> tasks;
  private final AgentReporter reporter;
  private final SnapshotPipeline pipeline;
  private final AgentMeters meters;
  private final Consumer<TaskFailure> failures;
  private final Consumer<byte[]> results;

  /**
   * Creates the listener.
   *
   * @param tasks this agent's tasks, by number
   * @param failures receives the failures of tasks, and must not block
   * @param results receives what tasks leave for the job's client
   */
  public TaskEvents(
      Map<Integer, HostedTask> tasks,
      AgentReporter reporter,
      SnapshotPipeline pipeline,
      AgentMeters meters,
      Consumer<TaskFailure> failures,
      Consumer<byte[]> results) {
    this.tasks = Map.copyOf(tasks);
    this.reporter = reporter;
    this.pipeline = pipeline;
    this.meters = meters;
    this.failures = failures;
    this.results = results;
  }

  @Override
  public void running(int task) {
    reporter.running(hosted(task));
  }

  @Override
  public void endOfInput(int task) {
    reporter.endOfInput(hosted(task));
  }

  @Override
  public void barrierTaken(int task, long checkpointId) {
    reporter.barrierTaken(hosted(task), checkpointId);
  }

  @Override
  public void snapshot(int task, TaskSnapshot snapshot) throws IOException {
    HostedTask hosted = hosted(task);
    SnapshotId id = new SnapshotId(hosted.jobId(), hosted.attempt(), snapshot.checkpointId(), task);
    meters.taken(hosted, snapshot);
    pipeline.taken(id, hosted.name(), snapshot);
    reporter.aligned(id, snapshot);
  }

  @Override
  public void declined(int task, long checkpointId, String reason) {
    HostedTask hosted = hosted(task);
    pipeline.declined(new SnapshotId(hosted.jobId(), hosted.attempt(), checkpointId, task), reason);
  }

  @Override
  public void committed(int task, long checkpointId, long tookMillis) {
    reporter.committed(hosted(task), checkpointId, tookMillis);
  }

  @Override
  public void active(int task, long checkpointId) {
    reporter.active(hosted(task), checkpointId);
  }

  @Override
  public void result(byte[] result) {
    results.accept(result);
  }

  @Override
  public void failed(TaskFailure failure) {
    failures.accept(failure);
  }

  private HostedTask hosted(int task) {
    HostedTask hosted = tasks.get(task);
    if (hosted == null) {
      throw new IllegalArgumentException("task " + task + " does not run on this agent");
    }
    return hosted;
  }
}
