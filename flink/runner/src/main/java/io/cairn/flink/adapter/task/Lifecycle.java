package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.control.Announcement;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.operatorstate.SubtaskOperatorState;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.plugin.FileSystems;
import io.cairn.flink.adapter.secret.Secrets;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.checkpoint.JobManagerTaskRestore;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.io.network.api.StopMode;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.SerializedValue;
import org.apache.flink.util.StateMigrationException;
import org.jspecify.annotations.Nullable;

/**
 * Takes one subtask from its restore to its end. Only the task's thread may use it, except for
 * {@link #receiveReply} with the calls that it causes.
 *
 * <p>A subtask ends in three steps, as in Flink, and it may do so while the rest of its job runs
 * on. The Cairn task that runs the subtask stays alive, and keeps passing barriers.
 *
 * <ol>
 *   <li>When the subtask's input has ended, its operators <em>finish</em>, and it sends the end of
 *       data.
 *   <li>When a later checkpoint has completed, its operators have committed. Once all its senders
 *       have sent the end of partition, the subtask has nothing more to emit. It then sends the end
 *       of partition itself.
 *   <li>Its operators are <em>closed</em>. If the job goes on, closing waits for the next snapshot,
 *       so that the state which stays in later checkpoints has nothing left to commit.
 * </ol>
 *
 * <p>A job that takes no checkpoints skips the waits for them. A job that stops with a savepoint
 * skips the first step.
 *
 * <p>A vertex whose subtasks were all closed is not opened after a restore. A vertex whose subtasks
 * had all finished is opened only to commit. In any other vertex, all subtasks run after a restore,
 * because a reader that had finished can get new splits. Unlike Flink, Cairn does not finish
 * operators a second time if they have seen no new record, so what they emit at their end is
 * emitted once.
 */
final class Lifecycle implements ControlClient.Listener {
  private static final long NO_CHECKPOINT = Long.MAX_VALUE;

  private enum Phase {
    /**
     * The subtask waits for its part of the redistributed operator state. That part comes from the
     * control task, which stands in for Flink's JobManager.
     */
    RESTORING,
    RUNNING,
    FINISHED,
    CLOSED
  }

  private final Wiring wiring;
  private final BareContext context;
  private final ControlClient control;
  private final Secrets secrets;
  private final ClassLoader loader;
  private final Configuration jobSettings;
  private final SubtaskRestore restore;
  private final SubtaskOperatorState state;
  private final EarlyMessages early = new EarlyMessages();
  private final boolean isSource;
  private final Gauges gauges;

  private Phase phase = Phase.RESTORING;
  private @Nullable Mailbox mailbox;
  private volatile @Nullable ControlMail mail;
  private @Nullable SubtaskEnvironment environment;
  private @Nullable SteppedStreamTask task;
  private @Nullable NetworkInputs inputs;

  /** Whether the operators of this subtask had finished before the restored checkpoint. */
  private boolean hadFinished;

  /** Whether all subtasks of the vertex had finished before the restored checkpoint. */
  private boolean vertexHadFinished;

  /** Whether checkpoints hold the job's state. Savepoints always do. */
  private boolean checkpointed;

  /** Whether a message has arrived since the last call of {@link #work}. */
  private boolean received;

  /** Whether all subtasks of the job are open. */
  private boolean started;

  private BarrierKind lastKind = BarrierKind.CONTINUE;
  private long lastBarrier;
  private boolean suspended;

  /** The first checkpoint after the operators have finished. */
  private long firstFinalCheckpoint = NO_CHECKPOINT;

  /** The savepoint with which the job stops. */
  private long stopsWith = NO_CHECKPOINT;

  private boolean committed;
  private int openPartitions;
  private boolean partitionEnded;
  private long finalWatermarkMillis = Long.MIN_VALUE;

  Lifecycle(
      Plan plan,
      Vertex vertex,
      BareContext context,
      Secrets secrets,
      ClassLoader loader,
      Gauges gauges)
      throws IOException {
    this.gauges = gauges;
    this.context = context;
    this.secrets = secrets;
    this.loader = loader;
    jobSettings = ChainSettings.ofJob(plan.jobConfiguration(), secrets);
    FileSystems.initializeOnce(jobSettings, loader, context);
    restore = new SubtaskRestore(plan, vertex, context, loader);
    state = restore.state();
    control = new ControlClient(context, loader, this);
    wiring = Wiring.of(plan, vertex, context, control);
    isSource = plan.isSource(vertex);
    openPartitions = wiring.inputChannels();
  }

  void offerState() throws IOException {
    control.offer(restore.offer());
  }

  @Override
  public void open(byte[] share, OptionalLong restoredId, boolean hasState) throws Exception {
    checkpointed = hasState || wiring.plan().takesCheckpoints();
    TaskStateSnapshot restored = restore.complete(share, restoredId, hasState);
    if (restored != null && restored.isTaskDeployedAsFinished()) {
      vertexHadFinished = true;
      phase = Phase.CLOSED;
      control.operatorsClosed();
    } else {
      hadFinished = restored != null && restored.isTaskFinished();
      vertexHadFinished = state.hadAllFinished() || context.isRestoredAfterEnd();
      openOperators(
          Optional.ofNullable(restored)
              .map(all -> new JobManagerTaskRestore(restoredId.orElseThrow(), all)));
      phase = Phase.RUNNING;
    }
    for (EarlyMessages.Message next = early.poll(); next != null; next = early.poll()) {
      receive(next.inputEdge(), next.sender(), next.bytes(), 0, next.bytes().length);
    }
    control.ready();
  }

  private void openOperators(Optional<JobManagerTaskRestore> restored) throws Exception {
    Configuration operators = secrets.resolveVertex(wiring.vertex().configuration());
    ChainSettings settings = ChainSettings.of(jobSettings, operators, wiring.writers(), loader);
    environment = new SubtaskEnvironment(wiring, settings, new RestoredState(restored), loader);
    mailbox = environment.mailbox();
    gauges.opening(mailbox.calls());
    task = SteppedStreamTask.create(environment);
    try {
      task.open(vertexHadFinished);
    } catch (Exception e) {
      // Flink wraps the reason why state does not fit in several exceptions that say nothing.
      throw ExceptionUtils.findThrowable(e, StateMigrationException.class)
          .map(Exception.class::cast)
          .orElse(e);
    }
    mail = new ControlMail(mailbox, task, control);
    eventsArrived();

    inputs = task.input() instanceof NetworkInputs network ? network : null;
    gauges.opened(
        task.input(),
        task.endpoints(),
        OutputTap.of(settings.task(), wiring.writers(), loader),
        inputs != null ? inputs::status : environment.metricExport()::statusOfSource);
  }

  @Override
  public void go() throws Exception {
    started = true;
    if (vertexHadFinished) {
      repeatEnd();
    }
    context.wake();
  }

  /**
   * Sends the maximum watermark and the end of data for a vertex that had finished before the
   * restored checkpoint. The receivers got both in an earlier attempt, but do not remember them.
   */
  private void repeatEnd() throws Exception {
    for (PartitionWriter writer : wiring.writers()) {
      writer.emitMaxWatermark();
    }
    if (task == null) {
      wiring.writers().forEach(writer -> writer.notifyEndOfData(StopMode.DRAIN));
      wiring.writers().forEach(PartitionWriter::finish);
    } else {
      task.stopOperators();
      phase = Phase.FINISHED;
    }
    if (isSource) {
      control.endOfInput();
    }
  }

  @Override
  public void handleEvent(OperatorID operator, SerializedValue<OperatorEvent> event)
      throws Exception {
    if (task != null) {
      task.handleEvent(operator, event);
    }
  }

  @Override
  public void eventsArrived() {
    withMail(ControlMail::eventsArrived);
    context.wake();
  }

  @Override
  public void completionArrived(long checkpointId) {
    withMail(open -> open.completionArrived(checkpointId));
  }

  @Override
  public void abortArrived(long checkpointId) {
    withMail(open -> open.abortArrived(checkpointId));
  }

  private void withMail(Consumer<ControlMail> action) {
    Optional.ofNullable(mail).ifPresent(action);
  }

  void receiveReply(byte[] message) {
    control.receiveReply(message);
  }

  /** While timers are interrupted, input is read only to reach a checkpoint's barrier. */
  boolean acceptsInput() {
    return mailbox == null
        || !mailbox.hasRemainingTimers()
        || suspended
        || (mailbox.timersYield() && control.awaitsBarrier());
  }

  private boolean runsMail() {
    return started && !suspended && mailbox != null && mailbox.mayRun();
  }

  void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) throws Exception {
    received = true;
    // A record may arrive before the message that the job has started or resumed.
    boolean isRecord = inputEdge != ControlClient.EDGE && bytes[offset] >= 0;
    if (task != null && (runsMail() || (isRecord && mailbox != null && mailbox.mayRun()))) {
      task.runMail();
    }
    if (inputEdge == ControlClient.EDGE) {
      control.receive(bytes, offset, length);
    } else if (inputs != null && isRecord) {
      inputs.receive(Wiring.gateOf(inputEdge), sender, bytes, offset, length);
    } else if (phase == Phase.RESTORING) {
      early.add(inputEdge, sender, bytes, offset, length);
    } else if (inputs == null) {
      wiring.checkNoRecord(bytes[offset]);
    } else if (bytes[offset] == EndMessage.END_OF_DATA) {
      Objects.requireNonNull(mailbox).completeTimers();
      inputs.endChannel(Wiring.gateOf(inputEdge));
      finishIfEnded();
    } else {
      openPartitions--;
      endPartitionIfDue();
    }
  }

  boolean work(int budget) throws Exception {
    boolean reachesForBarrier = received && control.awaitsBarrier();
    received = false;
    if (!started || suspended || task == null) {
      control.deliverEvents();
    }
    if (task == null || mailbox == null || suspended) {
      return false;
    }
    boolean more = runsMail() && task.work(budget, phase == Phase.RUNNING);
    if (mailbox.hasRemainingTimers()) {
      mailbox.checkFailure();
      if (!reachesForBarrier) {
        mailbox.continueTimers();
      }
      return true;
    }
    if (started) {
      finishIfEnded();
    }
    return more;
  }

  void backpressured() throws Exception {
    if (task != null) {
      task.backpressured(runsMail());
    }
  }

  private void finishIfEnded() throws Exception {
    if (phase != Phase.RUNNING || vertexHadFinished || task == null || !task.input().hasEnded()) {
      return;
    }
    // Operators that had finished before the restore and have seen no new record do not finish
    // twice. An operator with several inputs is the exception: since the restore, it has already
    // been told of the end of every input but the last.
    boolean again =
        hadFinished && !task.input().hasEmitted() && (inputs == null || inputs.inputCount() == 1);
    task.finish(again);
    phase = Phase.FINISHED;
    if (isSource) {
      control.endOfInput();
    }
    committed = !wiring.plan().takesCheckpoints();
    endPartitionIfDue();
  }

  void beforeBarrier(long checkpointId, BarrierKind kind) throws Exception {
    resume();
    lastBarrier = checkpointId;
    lastKind = kind;
    control.barrierArrived(checkpointId);
    boolean stops =
        kind == BarrierKind.SUSPEND
            && control.announcement().filter(Announcement::savepoint).isPresent();
    stopsWith = stops ? checkpointId : NO_CHECKPOINT;
    if (task != null) {
      prepareInput(task, kind);
    }
    if (phase == Phase.FINISHED) {
      firstFinalCheckpoint = Math.min(firstFinalCheckpoint, checkpointId);
    } else if (phase != Phase.CLOSED && kind == BarrierKind.END_OF_INPUT) {
      throw new IllegalStateException("the job's last barrier has preceded the end of data");
    }
    SteppedStreamTask open = task;
    if (open == null) {
      cut(kind);
    } else {
      open.exclusively(() -> cut(kind));
    }
  }

  private void prepareInput(SteppedStreamTask running, BarrierKind kind) throws Exception {
    running.runMail();
    if (phase == Phase.RUNNING) {
      running.input().beforeBarrier();
      if (kind == BarrierKind.END_OF_INPUT) {
        running.input().drain();
      }
      finishIfEnded();
    }
    if (phase == Phase.RUNNING && stopsWith != NO_CHECKPOINT) {
      running.input().stop(() -> control.announcement().isEmpty());
    }
  }

  /** Takes the snapshot. As on Flink, the operators take none if the checkpoint is aborted. */
  private void cut(BarrierKind kind) throws Exception {
    Optional<Announcement> checkpoint = control.announcement();
    if (checkpoint.isEmpty() || !(checkpointed || checkpoint.get().savepoint())) {
      state.clear();
    } else if (task == null) {
      state.closed();
    } else {
      // A new job may continue from the savepoint of a drained one, so the job's last snapshot does
      // not say that the operators have finished. If the same job restores that snapshot,
      // isRestoredAfterEnd() tells it that the operators have finished.
      boolean finished = phase == Phase.FINISHED && kind != BarrierKind.END_OF_INPUT;
      state.save(task.snapshot(checkpoint.get(), finished));
      if (partitionEnded) {
        closeOperators();
        state.closed();
      }
    }
    control.barrierPassed(restore.nextOffer());
    context.takeSnapshot();
    suspended = kind == BarrierKind.SUSPEND;
    if (suspended && task != null) {
      task.input().pause();
      task.holdBack(true);
    }
  }

  private void resume() throws Exception {
    if (suspended && task != null) {
      task.input().resume();
    }
    suspended = false;
    context.wake();
  }

  void completed(long checkpointId) throws Exception {
    if (task != null) {
      task.completed(control.checkpointId(checkpointId));
      committed |= checkpointId >= firstFinalCheckpoint || checkpointId == stopsWith;
      endPartitionIfDue();
    }
  }

  /** The operators hear of an aborted checkpoint from the control task. */
  void aborted(long checkpointId) throws Exception {
    if (task != null) {
      task.forget(control.checkpointId(checkpointId));
    }
    if (checkpointId == lastBarrier) {
      resume();
    }
  }

  private void endPartitionIfDue() throws Exception {
    if (!committed || openPartitions > 0 || task == null) {
      return;
    }
    if (!partitionEnded) {
      partitionEnded = true;
      wiring.writers().forEach(PartitionWriter::finish);
    }
    if (lastKind != BarrierKind.CONTINUE || !wiring.plan().takesCheckpoints()) {
      closeOperators();
    }
  }

  /**
   * Closes the operators while an error can still fail the job, because some operators write their
   * last output when they close.
   */
  private void closeOperators() throws Exception {
    SteppedStreamTask closing = Objects.requireNonNull(task);
    finalWatermarkMillis = closing.watermarkMillis();
    closing.close(phase == Phase.FINISHED);
    control.operatorsClosed();
    task = null;
    mailbox = null;
    mail = null;
    inputs = null;
    gauges.closed();
    phase = Phase.CLOSED;
    closeEnvironment();
  }

  boolean isFinished() {
    boolean done = phase == Phase.CLOSED || (phase != Phase.RESTORING && !committed);
    if (done) {
      control.finished();
    }
    return done;
  }

  long watermarkMillis() {
    return task == null || phase == Phase.RESTORING ? finalWatermarkMillis : task.watermarkMillis();
  }

  /** A subtask that runs no mail does not take its answers, so its calls only seem to be open. */
  double callShare() {
    return started && !suspended && task != null
        ? Math.max(gauges.calls().share(), task.input().share())
        : 0;
  }

  void close() throws Exception {
    control.close();
    wiring.writers().forEach(PartitionWriter::close);
    // The task is stopped by an interrupt, which must not break off the closing of the operators.
    boolean interrupted = Thread.interrupted();
    try {
      IOUtils.closeAll(task == null ? null : task::abort, this::closeEnvironment);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void closeEnvironment() throws Exception {
    SubtaskEnvironment closing = environment;
    environment = null;
    if (closing != null) {
      closing.close();
    }
  }
}
