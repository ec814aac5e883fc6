package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.MessageAssembler;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.channel.ReplyReceiver;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.ChainMachine;
import io.cairn.agent.task.Control;
import io.cairn.agent.task.Machine;
import io.cairn.agent.task.SourceReport;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskSnapshots;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.agent.task.time.ChainWatermark;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.OperatorCode;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BareStatus;
import io.cairn.api.bare.BarrierKind;
import io.cairn.api.bare.SinkGate;
import io.cairn.storage.entries.OperatorStateNames;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the task of a {@link BareOperator} one step at a time. Like {@link ChainMachine}, this class
 * has no thread and no clock, and only one thread may use it.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators.
 *
 * <p><b>Feedback</b> consists of messages that a downstream task sends back to this task. It is
 * delivered at the beginning of every step, whatever else the task waits for. So the sender and the
 * receiver of feedback cannot deadlock by waiting for each other.
 *
 * <p><b>The end of the job.</b> The coordinators end a job when all its sinks have confirmed the
 * last checkpoint. Any bare operator may still have work then, and may send messages as part of
 * that work. So a task sends a <em>finish marker</em> downstream when its operator is finished and
 * the task has read that marker on all its inputs. A sink confirms the checkpoint instead.
 */
public final class BareMachine implements Machine {
  /** How long a step reads while a checkpoint runs that may become unaligned. */
  private static final long SLICE_NANOS = 1_000_000;

  /** The budget of the operator's own work while the task awaits such a checkpoint's barrier. */
  private static final int BUDGET_BEFORE_BARRIER = 8;

  private final TaskIdentity identity;
  private final StoreContext context;
  private final Chain chain;
  private final Wiring wiring;
  private final Host host;
  private final BareEdges edges;
  private final BareOperator operator;
  private final BareInputs inputs;
  private final BareOutputs outputs;
  private final BareCheckpoints checkpoints;
  private final BareBacklog backlog;
  private final BarrierWait barrierWait = new BarrierWait();
  private final BooleanSupplier pauses = this::mustPause;
  private final ArrayDeque<Feedback> feedback = new ArrayDeque<>();
  private final Map<InputChannel, MessageAssembler> assemblers = new HashMap<>();
  private final boolean isRestoredAfterEnd;

  /** Whether a source has reported the end of its input. */
  private boolean exhausted;

  private @Nullable BareCheckpoint cutting;
  private boolean draining;
  private boolean hasRoom = true;

  /** Whether a checkpoint runs that may become unaligned for this task. */
  private boolean hurries;

  private long sliceEndNanos;

  /** Whether the current step has taken a snapshot. */
  private boolean hasCut;

  /** The id of the newest checkpoint whose required work this task has reported as finished. */
  private long finished;

  private volatile long watermarkMillis = WatermarkValues.UNKNOWN;
  private volatile @Nullable Throwable replyFailure;

  /**
   * The channels of a task, and its thread.
   *
   * @param inputs the input channels in the order of their ports; the forward channels come first
   * @param outputs the output channels; the forward channels come first
   * @param buffers collects the forward messages; it has no channel yet
   * @param replies receives the buffers of the reply channels, which bypass {@link #arrived}
   * @param wake makes the task take a step soon; any thread may call it
   * @param threads lets the operator's own threads send
   */
  public record Wiring(
      List<InputChannel> inputs,
      List<OutputChannel> outputs,
      ChainOutputs buffers,
      ReplyReceiver replies,
      Runnable wake,
      SendingThreads threads) {}

  /** What the task needs from its agent, and reports to it. */
  public interface Host extends SourceReport {
    /** Publishes the progress of a barrier alignment, or null if there is none. */
    void aligning(@Nullable AligningTask progress);

    /** Says whether each arriving buffer must wake the task, even while it is blocked. */
    void watchInput(boolean watches);

    /** Returns whether new orders wait for the end of the current step. */
    boolean hasOrders();

    /** Returns what takes the task's snapshots. */
    TaskSnapshots snapshots();

    /** Reports that a sink has done all that this checkpoint requires. */
    void committed(long checkpointId);

    /**
     * Notes that any sinks inside a task with outputs have committed. No coordinator waits for it.
     */
    void committedInside(long checkpointId);

    /** Reports that a source gives a checkpoint up. */
    void declined(long checkpointId, String reason);

    /** Returns what the agent measures of the task. */
    BareMeasurements measurements(TaskIdentity task, Supplier<BareMeasurements.Aligned> alignment);

    /** Keeps bytes for the job's client. */
    void result(byte[] result);

    /** Registers an action for the time when the job's classes are no longer used. */
    void onRelease(String name, Runnable action);

    /** Returns a gate for the task's sinks that have no fencing. */
    SinkGate guardSinks(SinkGate.Sinks sinks);

    /** Returns the task's scratch directory, which exists from then on. */
    Path scratchDirectory();

    /** Deletes the scratch directory. */
    void deleteScratchDirectory() throws Exception;
  }

  private record Feedback(InputChannel channel, ChannelBuffer buffer) {}

  /** Creates the operator, but does not open it. */
  public BareMachine(
      TaskIdentity identity, StoreContext context, Chain chain, Wiring wiring, Host host) {
    OperatorCode.OfBare code = (OperatorCode.OfBare) identity.node().code();
    if (identity.node().parallelism() > code.maxParallelism()) {
      throw new IllegalArgumentException(
          "operator '%s': parallelism %d exceeds its maximum parallelism %d"
              .formatted(identity.node().id(), context.parallelism(), code.maxParallelism()));
    }
    this.identity = identity;
    this.context = context;
    this.chain = chain;
    this.wiring = wiring;
    this.host = host;
    this.edges = new BareEdges(identity);
    List<InputChannel> forward =
        wiring.inputs().stream()
            .filter(channel -> channel.key().lane() == ChannelKey.Lane.FORWARD)
            .toList();
    this.backlog = new BareBacklog(identity, edges, context.store().operatorState());
    this.inputs = new BareInputs(edges, forward, chain, backlog, this::cut, host::aligning);
    this.outputs = new BareOutputs(edges, identity.plan().keyGroups(), chain, wiring);

    this.checkpoints = new BareCheckpoints(identity.spec().restoredCheckpoint());
    this.isRestoredAfterEnd = context.store().operatorState().get(OperatorStateNames.ENDED) != null;
    this.operator = code.code().get();
  }

  @Override
  public void open() throws TaskException {
    guarded(
        () ->
            operator.open(
                new BareTaskContext(
                    identity,
                    new BareTaskContext.Parts(context, chain, edges, outputs, checkpoints, host),
                    wiring.wake(),
                    () -> cutting,
                    isRestoredAfterEnd)));
    guarded(() -> inputs.restore(operator));
  }

  @Override
  public void running() throws TaskException {
    outputs.running();
    wiring.replies().start(new Replies());
    guarded(operator::running);
  }

  @Override
  public void arrived(int port, ChannelBuffer buffer) {
    if (port < inputs.size()) {
      inputs.arrived(port, buffer);
    } else {
      feedback.add(new Feedback(wiring.inputs().get(port), buffer));
    }
  }

  /**
   * Connects the task to a receiver that restarts. The old channels to it must drop what is sent.
   *
   * @param old the feedback channel of the old receiver, which gets no further buffers
   * @param attempt the attempt of the new receiver
   */
  public void replace(InputChannel old, long attempt, Callable<List<OutputChannel>> channels)
      throws TaskException {
    int edge = edges.outputEdge(old.key());
    int receiver = edges.sender(old.key());
    guarded(
        () -> {
          deliverFeedback();
          assemblers.remove(old);
          operator.replaced(edge, receiver, attempt);
          outputs.replace(edge, receiver, channels.call());
        });
  }

  @Override
  public void credited(int port, long now) throws ChannelException {
    outputs.credited(port, now);
  }

  @Override
  public void obey(Control control, long now) throws TaskException {
    outputs.now(now);
    inputs.obey(control, now);
    hurries = backlog.isEnabled() && !control.alignmentTimeouts().isEmpty();
    host.watchInput(hurries);
    if (isSource()) {
      control.triggers().forEach(checkpoints::trigger);
    }
    guarded(
        () -> {
          long completed = checkpoints.settle(control, operator);
          chain.blame().check(identity.task());
          if (completed > 0 && outputs.isEmpty()) {
            host.committed(completed);
          } else if (completed > 0) {
            host.committedInside(completed);
          }
          if (control.draining() && !draining && isSource()) {
            draining = true;
            operator.draining();
          }
        });
  }

  private boolean isSource() {
    return inputs.size() == 0;
  }

  @Override
  public long step(long now, long wallMillis, int budget) throws TaskException {
    try {
      outputs.now(now);
      context.now(wallMillis);
      checkOtherThreads();
      deliverFeedback();
      hasCut = false;
      boolean lackedRoom = hurries && operator.room() == 0;
      inputs.readAhead(operator, now);
      sliceEndNanos = hurries ? wiring.threads().nanos() + SLICE_NANOS : 0;
      long waitNanos = barrierWait.remainingNanos(inputs.unalignedCheckpoint(now), now);
      int messages = waitNanos > 0 ? 0 : inputs.read(operator, pauses, budget, now);
      boolean works =
          work(
              hurries && inputs.awaitsBarrier() ? Math.min(budget, BUDGET_BEFORE_BARRIER) : budget);
      chain.blame().check(identity.task());
      if (isSource()) {
        stepSource();
      }
      finishIfDone();
      noteWatermark();
      hasRoom = operator.room() > 0;
      long untilFlush = outputs.flushIfDue(now);
      boolean more = works || (hasRoom && waitNanos == 0 && inputs.hasMore());
      if (hasCut || (lackedRoom && hasRoom) || (more && !outputs.isBlocked())) {
        barrierWait.continuesAfter(hasCut ? 0 : messages, now);
        return 0;
      }
      long rest = Math.min(untilFlush, ChainMachine.LONGEST_REST_NANOS);
      long untilDue = waitNanos > 0 ? waitNanos : inputs.unalignedInNanos(now);
      return untilDue == 0 ? rest : Math.min(rest, untilDue);
    } catch (Throwable e) { // User code may throw any Throwable.
      throw chain.blame().of(identity.task(), e);
    }
  }

  /**
   * Returns whether the step must stop reading. Its budget suits the speed of the last steps, so it
   * could last for minutes after a sudden slowdown. An unaligned checkpoint must not wait for that.
   */
  private boolean mustPause() {
    return outputs.isBlocked()
        || (backlog.isEnabled() && host.hasOrders())
        || (hurries && wiring.threads().nanos() - sliceEndNanos > 0);
  }

  /**
   * Records the operator's watermark for monitoring. A task without event time shows no watermark,
   * even when its input has ended.
   */
  private void noteWatermark() {
    long now = operator.watermarkMillis();
    if (now != WatermarkValues.END || watermarkMillis != WatermarkValues.UNKNOWN) {
      watermarkMillis = now;
    }
  }

  /** Lets the operator work unless its output is blocked. Returns whether work may remain. */
  private boolean work(int budget) throws Exception {
    if (outputs.isBlocked()) {
      operator.backpressured();
      return true;
    }
    return operator.work(budget);
  }

  /** Throws if sending or receiving has failed on another thread. */
  private void checkOtherThreads() throws ChannelException, TaskException {
    Throwable failure = replyFailure;
    if (failure != null) {
      throw chain.blame().of(identity.task(), failure);
    }
    outputs.check();
  }

  /** Delivers all feedback that has arrived. The credits of its channels limit the amount. */
  private void deliverFeedback() throws Exception {
    for (Feedback next = feedback.poll(); next != null; next = feedback.poll()) {
      ChannelKey key = next.channel().key();
      MessageAssembler assembler =
          assemblers.computeIfAbsent(next.channel(), any -> new MessageAssembler());
      for (byte[] message : assembler.read(next.buffer())) {
        operator.receiveFeedback(edges.outputEdge(key), edges.sender(key), message);
        chain.blame().check(identity.task());
      }
      next.channel().release();
    }
  }

  /** Reports the end of a source's input, and emits its next barrier. */
  private void stepSource() throws Exception {
    if (!exhausted && (draining || isRestoredAfterEnd || operator.isExhausted())) {
      exhausted = true;
      host.endOfInput();
    }
    long checkpointId = checkpoints.accepted(operator);
    if (checkpointId != 0) {
      host.barrierTaken(checkpointId);
      cut(checkpointId, checkpoints.kindOf(checkpointId), Alignment.NONE);
    }
  }

  /** Forwards a barrier and takes the snapshot. */
  private void cut(long checkpointId, BarrierKind kind, Alignment alignment) throws Exception {
    TaskSnapshots snapshots = host.snapshots();
    snapshots.reached(checkpointId);
    var parts = new BareCheckpoint.Parts(context, outputs, snapshots, this::checkHealth);
    BareCheckpoint cut = new BareCheckpoint(checkpointId, kind, alignment, parts);
    cutting = cut;
    operator.beforeBarrier(checkpointId, kind);
    cutting = null;
    cut.takeSnapshot();
    checkpoints.taken(checkpointId, kind);
    hasCut = true;
  }

  private void checkHealth() throws ChannelException, TaskException {
    chain.blame().check(identity.task());
    checkOtherThreads();
  }

  private void finishIfDone() throws Exception {
    long checkpointId = checkpoints.ending();
    if (checkpointId > finished && operator.isFinished() && inputs.areFinished(checkpointId)) {
      chain.blame().check(identity.task());
      finished = checkpointId;
      outputs.mark(checkpointId, Elements.FINISHED);
      if (outputs.isEmpty()) {
        host.committed(checkpointId);
      }
    }
  }

  @Override
  public int barriersWanted() {
    return hasRoom && !outputs.isBlocked() ? 1 : 0;
  }

  @Override
  public double callShare() {
    return outputs.isBlocked() ? 0 : operator.callShare();
  }

  /** Returns the operator. Other threads may call only those methods that allow it. */
  public BareOperator operator() {
    return operator;
  }

  @Override
  public ChainWatermark timeReached() {
    BareStatus status = operator.status();
    int port = status.watermarkHolder().map(this::portOf).orElse(-1);
    return new ChainWatermark(watermarkMillis, port, "", status.idle(), Long.MAX_VALUE);
  }

  private int portOf(BareStatus.Sender sender) {
    for (int port = 0; port < inputs.size(); port++) {
      ChannelKey key = wiring.inputs().get(port).key();
      if (edges.inputEdge(key) == sender.inputEdge() && edges.sender(key) == sender.index()) {
        return port;
      }
    }
    return -1;
  }

  /** Returns how many messages the operator has sent. The result may be slightly stale. */
  public long emitted() {
    return outputs.emitted();
  }

  @Override
  public void close(int stage) throws Exception {
    wiring.replies().stop();
    outputs.close();
    try {
      operator.close();
    } finally {
      host.deleteScratchDirectory();
    }
  }

  private interface Work {
    void run() throws Exception;
  }

  private void guarded(Work work) throws TaskException {
    try {
      work.run();
    } catch (Throwable e) { // User code may throw any Throwable.
      throw chain.blame().of(identity.task(), e);
    }
    chain.blame().check(identity.task());
  }

  /** Passes replies to the operator, on the threads that deliver them. */
  private final class Replies implements ReplyReceiver.Handler {
    @Override
    public void reply(ChannelKey key, byte[] message) throws Exception {
      operator.receiveReply(edges.inputEdge(key), edges.sender(key), message);
    }

    @Override
    public void failed(Throwable thrown) {
      replyFailure = thrown;
      wiring.wake().run();
    }
  }
}
