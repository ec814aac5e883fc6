package io.cairn.agent.report;

import io.cairn.agent.OneLine;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.session.Report;
import io.cairn.agent.snapshot.SnapshotReports;
import io.cairn.agent.uploads.SnapshotId;
import io.cairn.process.text.Advice;
import io.cairn.process.text.PrivateText;
import io.cairn.process.text.SafePhrases;
import io.cairn.process.text.ShortLine;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.SinkCommitted;
import io.cairn.protocol.v1.TaskActive;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reports the events of this agent's tasks to the coordinators and to the event history. This class
 * is thread-safe and never blocks.
 */
public final class AgentReporter implements SnapshotReports {

  /**
   * The protocol's limit for the text that explains a failure or a declined snapshot, in bytes of
   * UTF-8.
   */
  static final int MAX_REASON_BYTES = 512;

  /** Matches the beginning of a reason such as {@code the local snapshot failed: IOException}. */
  private static final Pattern OWN_TEXT = Pattern.compile("[^:]*(?:: [A-Z][\\w.]*)?");

  private final AgentHistory history;
  private final AgentMeters meters;
  private final Consumer<Report> session;

  public AgentReporter(AgentHistory history, AgentMeters meters, Consumer<Report> session) {
    this.history = history;
    this.meters = meters;
    this.session = session;
  }

  public void started(HostedTask task) {
    history.task(task, AgentHistory.TaskTransition.STARTED);
  }

  public void restored(HostedTask task, long checkpointId) {
    history.restored(task, checkpointId);
  }

  void running(HostedTask task) {
    history.task(task, AgentHistory.TaskTransition.RUNNING);
    report(task, TaskPhase.TASK_PHASE_RUNNING, 0);
  }

  public void stopped(HostedTask task) {
    history.task(task, AgentHistory.TaskTransition.STOPPED);
  }

  /**
   * Records a failure in the history. The coordinators learn of it only through {@link
   * #reportFailed}.
   */
  public void failed(HostedTask task, String reason) {
    history.failed(task, reason);
  }

  /**
   * Reports a task's failure to the coordinators.
   *
   * @param damagedCheckpoint the checkpoint whose files are damaged, or 0 if the task failed for
   *     another reason
   * @param incurable whether every retry would fail too
   */
  public void reportFailed(
      HostedTask task, TaskFailure failure, long damagedCheckpoint, boolean incurable) {
    String trace = failure.markedTrace();
    send(
        status(task, TaskPhase.TASK_PHASE_FAILED, damagedCheckpoint)
            .setIncurable(incurable)
            .setFatal(failure.isFatal())
            .setOfStore(failure.isOfStore())
            .setTrace(PrivateText.plain(trace))
            .addAllTracePublicRanges(PrivateText.publicRanges(trace)),
        failure.markedReason());
  }

  /**
   * Records that user code does not respond or does not end. {@code stack} shows where its thread
   * is stuck.
   */
  public void stuck(long jobId, long attempt, String state, String thread, String stack) {
    history.stuck(jobId, attempt, state, thread, stack);
  }

  void endOfInput(HostedTask task) {
    report(task, TaskPhase.TASK_PHASE_END_OF_INPUT, 0);
  }

  void barrierTaken(HostedTask task, long checkpointId) {
    report(task, TaskPhase.TASK_PHASE_STARTED, checkpointId);
  }

  void active(HostedTask task, long checkpointId) {
    session.accept(
        new Report.Active(
            TaskActive.newBuilder().setJobId(task.jobId()).setCheckpointId(checkpointId).build()));
  }

  void committed(HostedTask task, long checkpointId, long tookMillis) {
    history.sinkCommit(task, checkpointId);
    meters.committed();
    session.accept(
        new Report.Commit(
            SinkCommitted.newBuilder()
                .setJobId(task.jobId())
                .setAttempt(task.attempt())
                .setTask(task.task())
                .setCheckpointId(checkpointId)
                .setCommitMillis(tookMillis)
                .build()));
  }

  @Override
  public void local(SnapshotId id) {
    history.snapshot(id);
    send(status(id, TaskPhase.TASK_PHASE_LOCAL), "");
  }

  void aligned(SnapshotId id, TaskSnapshot snapshot) {
    if (snapshot.alignMillis() > 0 || snapshot.alignBytes() > 0) {
      history.alignment(id, snapshot.alignMillis(), snapshot.alignBytes());
    }
  }

  @Override
  public void resumed(SnapshotId id) {
    history.resumed(id);
  }

  @Override
  public void uploaded(SnapshotId id, long bytes, Duration took) {
    history.upload(id, bytes, took);
    meters.uploaded(bytes, took);
  }

  @Override
  public void complete(CheckpointComplete ack) {
    session.accept(new Report.Ack(ack));
  }

  @Override
  public void declined(SnapshotId id, String reason, Blame blame) {
    meters.declined();
    // What follows the class of an exception is not Cairn's own text.
    Matcher own = OWN_TEXT.matcher(reason);
    SafePhrases phrases = SafePhrases.of(List.of(own.lookingAt() ? own.group() : ""));
    send(
        status(id, TaskPhase.TASK_PHASE_DECLINED)
            .setOfStore(blame.store())
            .setUploadRefused(blame.upload()),
        phrases.plus(SafePhrases.SYSTEM).mark(reason));
  }

  private void report(HostedTask task, TaskPhase phase, long checkpointId) {
    send(status(task, phase, checkpointId), "");
  }

  private static TaskStatusUpdate.Builder status(
      HostedTask task, TaskPhase phase, long checkpointId) {
    return TaskStatusUpdate.newBuilder()
        .setJobId(task.jobId())
        .setAttempt(task.attempt())
        .setTask(task.task())
        .setPhase(phase)
        .setCheckpointId(checkpointId);
  }

  private static TaskStatusUpdate.Builder status(SnapshotId id, TaskPhase phase) {
    return TaskStatusUpdate.newBuilder()
        .setJobId(id.jobId())
        .setAttempt(id.attempt())
        .setTask(id.task())
        .setPhase(phase)
        .setCheckpointId(id.checkpointId());
  }

  private void send(TaskStatusUpdate.Builder status, String markedReason) {
    String reason = bounded(PrivateText.cut(ShortLine.first(markedReason), OneLine.MAX_CHARS));
    status
        .setReason(PrivateText.plain(reason))
        .addAllPublicRanges(PrivateText.publicRanges(reason));
    session.accept(new Report.Status(status.build()));
  }

  /**
   * Shortens a reason to the protocol's limit, without splitting a character. If the reason ends
   * with a command that the user is advised to run, that command is kept whole.
   */
  static String bounded(String reason) {
    String ending = Advice.in(reason).map(Advice::ending).orElse("");
    int room = MAX_REASON_BYTES - ending.getBytes(StandardCharsets.UTF_8).length;
    int end = Math.min(reason.length() - ending.length(), room);
    while (reason.substring(0, end).getBytes(StandardCharsets.UTF_8).length > room) {
      end = reason.offsetByCodePoints(end, -1);
    }
    return reason.substring(0, end) + ending;
  }
}
