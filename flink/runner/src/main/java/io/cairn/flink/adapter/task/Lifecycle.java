package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareStatus;
import io.cairn.api.bare.BareTap;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.operatorstate.SubtaskOperatorState;
import io.cairn.flink.adapter.operatorstate.UnclaimedState;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.plugin.FileSystems;
import io.cairn.flink.adapter.savepoint.SubtaskImport;
import io.cairn.flink.adapter.secret.Secrets;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.OperatorIDPair;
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
 * {@link #receiveReply}, {@link #status} and {@link #callWaitNanos}.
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
  private final SubtaskOperatorState state;
  private final EarlyMessages early = new EarlyMessages();
  private final boolean isSource;

  private Phase phase = Phase.RESTORING;
  private @Nullable SubtaskImport imported;
  private @Nullable SubtaskEnvironment environment;
  private @Nullable SteppedStreamTask task;
  private @Nullable NetworkInputs inputs;
  private volatile Supplier<BareStatus> status = () -> BareStatus.NONE;
  private volatile @Nullable List<BareTap> taps;
  private volatile OpenCalls calls = new OpenCalls();

  /** Whether the operators of this subtask had finished before the restored checkpoint. */
  private boolean hadFinished;

  /** Whether all subtasks of the vertex had finished before the restored checkpoint. */
  private boolean vertexHadFinished;

  /** Whether all subtasks of the job are open. */
  private boolean started;

  private BarrierKind lastKind = BarrierKind.CONTINUE;
  private long lastBarrier;
  private boolean suspended;

  /** The first checkpoint after the operators have finished. */
  private long firstFinalCheckpoint = NO_CHECKPOINT;

  private boolean committed;
  private int openPartitions;
  private boolean partitionEnded;
  private long finalWatermarkMillis = Long.MIN_VALUE;

  Lifecycle(Plan plan, Vertex vertex, BareContext context, Secrets secrets, ClassLoader loader)
      throws IOException {
    this.context = context;
    this.secrets = secrets;
    this.loader = loader;
    jobSettings = ChainSettings.ofJob(plan.jobConfiguration(), secrets);
    FileSystems.initializeOnce(jobSettings, loader);
    List<OperatorID> ids = vertex.operators().stream().map(ChainedOperator::id).toList();
    state = SubtaskOperatorState.open(context.task(), ids, plan.allowsNonRestoredState());
    UnclaimedState.checkKeyed(context, ids, plan.allowsNonRestoredState(), loader);
    if (!state.hasCheckpoint() && plan.savepoint().isPresent()) {
      List<OperatorIDPair> chain = vertex.operators().stream().map(Lifecycle::idsOf).toList();
      imported = new SubtaskImport(plan.savepoint().get().path(), chain, context, loader);
    }
    control = new ControlClient(context, loader, this);
    wiring = Wiring.of(plan, vertex, context, control);
    isSource = plan.isSource(vertex);
    openPartitions = wiring.inputChannels();
  }

  /** Returns the outputs that can be tapped, once the operators are open. */
  Optional<List<BareTap>> taps() {
    return Optional.ofNullable(taps);
  }

  void offerState() throws IOException {
    control.offer(state.offer());
  }

  @Override
  public void open(byte[] share, OptionalLong restoredCheckpointId) throws Exception {
    TaskStateSnapshot restored = state.restore(share);
    if (imported != null) {
      restored = imported.complete(restoredCheckpointId.orElseThrow());
      imported = null;
    }
    if (restored != null && restored.isTaskDeployedAsFinished()) {
      vertexHadFinished = true;
      state.closed();
      phase = Phase.CLOSED;
    } else {
      hadFinished = restored != null && restored.isTaskFinished();
      vertexHadFinished = state.hadAllFinished() || context.isRestoredAfterEnd();
      openOperators(
          Optional.ofNullable(restored)
              .map(all -> new JobManagerTaskRestore(restoredCheckpointId.orElseThrow(), all)));
      phase = Phase.RUNNING;
    }
    for (EarlyMessages.Message next = early.poll(); next != null; next = early.poll()) {
      receive(next.inputEdge(), next.sender(), next.bytes(), 0, next.bytes().length);
    }
    control.ready();
  }

  private static OperatorIDPair idsOf(ChainedOperator operator) {
    return OperatorIDPair.of(
        operator.id(), operator.uidHash().orElse(null), null, operator.uid().orElse(null));
  }

  private void openOperators(Optional<JobManagerTaskRestore> restored) throws Exception {
    Configuration operators = secrets.resolveVertex(wiring.vertex().configuration());
    ChainSettings settings = ChainSettings.of(jobSettings, operators, wiring.writers(), loader);
    environment = new SubtaskEnvironment(wiring, settings, new RestoredState(restored), loader);
    calls = environment.mailbox().calls();
    task = SteppedStreamTask.create(environment);
    try {
      task.open(vertexHadFinished);
    } catch (Exception e) {
      // Flink wraps the reason why state does not fit in several exceptions that say nothing.
      throw ExceptionUtils.findThrowable(e, StateMigrationException.class)
          .map(Exception.class::cast)
          .orElse(e);
    }
    taps = OutputTap.of(settings.task(), wiring.writers(), loader);
    inputs = task.input() instanceof NetworkInputs network ? network : null;
    status = inputs != null ? inputs::status : environment.metricExport()::statusOfSource;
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

  void receiveReply(byte[] message) {
    control.receiveReply(message);
  }

  boolean acceptsInput() {
    return task == null || !task.hasRemainingTimers();
  }

  void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) throws Exception {
    if (task != null) {
      task.completeTimers();
    }
    if (inputEdge == ControlClient.EDGE) {
      control.receive(bytes, offset, length);
    } else if (inputs != null && bytes[offset] >= 0) {
      inputs.receive(Wiring.gateOf(inputEdge), sender, bytes, offset, length);
    } else if (phase == Phase.RESTORING) {
      early.add(inputEdge, sender, bytes, offset, length);
    } else if (inputs == null) {
      checkNoRecord(bytes[offset]);
    } else if (bytes[offset] == EndMessage.END_OF_DATA) {
      inputs.endChannel(Wiring.gateOf(inputEdge));
      finishIfEnded();
    } else {
      openPartitions--;
      endPartitionIfDue();
    }
  }

  private void checkNoRecord(byte tag) {
    if (EndMessage.isRecord(tag)) {
      throw wiring.refusal(
          "it had finished in the restored state, but a running operator sends it records",
          "give it a new uid, so that it starts without that state");
    }
  }

  boolean work(int budget) throws Exception {
    if (task == null) {
      return false;
    }
    if (task.continueTimers()) {
      return true;
    }
    if (!started || suspended) {
      return false;
    }
    boolean more = task.work(budget, phase == Phase.RUNNING);
    finishIfEnded();
    return more;
  }

  void backpressured() throws Exception {
    if (task != null) {
      task.backpressured();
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
  }

  void beforeBarrier(long checkpointId, BarrierKind kind) throws Exception {
    lastBarrier = checkpointId;
    lastKind = kind;
    if (phase == Phase.CLOSED) {
      return;
    }
    SteppedStreamTask running = Objects.requireNonNull(task, "a barrier has preceded the restore");
    running.completeTimers();
    if (phase == Phase.RUNNING) {
      running.input().beforeBarrier();
      if (kind == BarrierKind.END_OF_INPUT) {
        running.input().drain();
      }
      finishIfEnded();
    }
    if (phase == Phase.FINISHED) {
      firstFinalCheckpoint = Math.min(firstFinalCheckpoint, checkpointId);
    } else if (kind == BarrierKind.END_OF_INPUT) {
      throw new IllegalStateException("the job's last barrier has preceded the end of data");
    }
    // A new job may continue from the savepoint of a drained one, so the job's last snapshot does
    // not say that the operators have finished. If the same job restores that snapshot,
    // isRestoredAfterEnd() tells it that the operators have finished.
    boolean finished = phase == Phase.FINISHED && kind != BarrierKind.END_OF_INPUT;
    state.save(running.snapshot(control.checkpointId(checkpointId), finished));
    if (partitionEnded) {
      closeFinished();
    }
    setSuspended(kind == BarrierKind.SUSPEND);
  }

  private void setSuspended(boolean now) {
    suspended = now;
    if (now && task != null) {
      task.holdBack(true);
    } else {
      context.wake();
    }
  }

  void completed(long checkpointId) throws Exception {
    if (task != null) {
      task.completed(control.checkpointId(checkpointId));
      committed = checkpointId >= firstFinalCheckpoint;
      endPartitionIfDue();
    }
  }

  void aborted(long checkpointId) throws Exception {
    if (task != null) {
      task.aborted(control.checkpointId(checkpointId));
    }
    if (suspended && checkpointId == lastBarrier) {
      setSuspended(false);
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
    if (lastKind != BarrierKind.CONTINUE) {
      closeFinished();
    }
  }

  /**
   * Closes the finished operators while an error can still fail the job, because some operators
   * write their last output when they close.
   */
  private void closeFinished() throws Exception {
    SteppedStreamTask closing = Objects.requireNonNull(task);
    finalWatermarkMillis = closing.watermarkMillis();
    closing.closeFinished();
    task = null;
    inputs = null;
    status = () -> BareStatus.NONE;
    phase = Phase.CLOSED;
    state.closed();
    closeEnvironment();
  }

  boolean isFinished() {
    boolean done = phase == Phase.CLOSED || (phase != Phase.RESTORING && !committed);
    return done && control.finish();
  }

  long watermarkMillis() {
    return task == null || phase == Phase.RESTORING ? finalWatermarkMillis : task.watermarkMillis();
  }

  BareStatus status() {
    return status.get();
  }

  /** A subtask that runs no mail does not take its answers, so its calls only seem to be open. */
  double callShare() {
    return started && !suspended ? calls.share() : 0;
  }

  long callWaitNanos() {
    return calls.waitNanos();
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
