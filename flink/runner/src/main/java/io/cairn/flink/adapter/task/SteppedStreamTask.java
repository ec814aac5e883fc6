package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.control.Announcement;
import io.cairn.flink.adapter.operatorstate.SpooledStreams;
import io.cairn.flink.adapter.state.KeyedBackends;
import io.cairn.flink.adapter.version.FlinkApi;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.connector.source.ExternallyInducedSourceReader;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.checkpoint.CheckpointMetaData;
import org.apache.flink.runtime.checkpoint.SubTaskInitializationMetricsBuilder;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.checkpoint.channel.ChannelStateWriter.ChannelStateWriteResult;
import org.apache.flink.runtime.io.network.api.StopMode;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.metrics.MetricNames;
import org.apache.flink.runtime.metrics.TimerGauge;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.runtime.state.AbstractKeyedStateBackend;
import org.apache.flink.runtime.state.OperatorStateBackend;
import org.apache.flink.runtime.state.StateBackend;
import org.apache.flink.runtime.state.StateBackend.KeyedStateBackendParameters;
import org.apache.flink.runtime.state.hashmap.HashMapStateBackend;
import org.apache.flink.runtime.state.ttl.TtlTimeProvider;
import org.apache.flink.streaming.api.checkpoint.ExternallyInducedSource;
import org.apache.flink.streaming.api.operators.InternalTimeServiceManagerImpl;
import org.apache.flink.streaming.api.operators.OperatorSnapshotFutures;
import org.apache.flink.streaming.api.operators.SourceOperator;
import org.apache.flink.streaming.api.operators.StreamOperator;
import org.apache.flink.streaming.api.operators.StreamSource;
import org.apache.flink.streaming.api.operators.StreamTaskStateInitializer;
import org.apache.flink.streaming.api.operators.StreamTaskStateInitializerImpl;
import org.apache.flink.streaming.runtime.io.RecordWriterOutput;
import org.apache.flink.streaming.runtime.tasks.ProcessingTimeServiceFactory;
import org.apache.flink.streaming.runtime.tasks.SourceStreamTask;
import org.apache.flink.streaming.runtime.tasks.StreamTask;
import org.apache.flink.streaming.runtime.tasks.StreamTaskActionExecutor;
import org.apache.flink.streaming.runtime.tasks.mailbox.MailboxDefaultAction;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.SerializedValue;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Flink's task without its loop, its network and its checkpoint protocol. It builds the operator
 * chain and owns the processing-time timers. The thread of Cairn's task calls this class for one
 * step of work at a time. No other thread may use this class.
 */
@SuppressWarnings("deprecation") // SourceFunction is deprecated, but jobs and SQL still use it
final class SteppedStreamTask extends StreamTask<Object, StreamOperator<Object>> {
  /** The shortest time between two sweeps for expired state. */
  private static final long SWEEP_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long output may stay in a buffer while an operator blocks. This is Flink's default. */
  private static final long FLUSH_MILLIS = 100;

  private final SubtaskEnvironment environment;
  private final BareContext context;
  private final Mailbox mailbox;
  private final StreamTaskActionExecutor lock;

  /** Takes the lock, and passes the gate of any sinks without fencing. */
  private final StreamTaskActionExecutor checkpointLock;

  private final KeyedBackends keyedState;
  private final Endpoints endpoints = new Endpoints();

  /**
   * Measures the time during which the subtask may not read. Sources do not count that time towards
   * idleness.
   */
  private final TimerGauge heldBack;

  private volatile boolean isHeldBack;

  /** Flink's ids of the snapshots whose checkpoints may still complete. */
  private final NavigableSet<Long> snapshots = new TreeSet<>();

  private long sweptNanos = System.nanoTime();
  private @Nullable ChainInput input;

  private SteppedStreamTask(
      SubtaskEnvironment environment,
      StreamTaskActionExecutor lock,
      StreamTaskActionExecutor guarded)
      throws Exception {
    super(
        environment,
        null,
        (thread, cause) -> environment.failExternally(cause),
        guarded,
        environment.mailbox());
    this.environment = environment;
    this.context = environment.wiring().context();
    this.mailbox = environment.mailbox();
    this.lock = lock;
    this.checkpointLock = guarded;
    this.keyedState =
        new KeyedBackends(
            context.rows(), environment.getJobConfiguration(), context::scratchDirectory);
    this.heldBack =
        environment.getMetricGroup().getIOMetricGroup().getSoftBackPressuredTimePerSecond();
  }

  static SteppedStreamTask create(SubtaskEnvironment environment) throws Exception {
    String kind = environment.wiring().vertex().invokableClassName();
    StreamTaskActionExecutor lock =
        kind.equals(SourceStreamTask.class.getName())
            ? new CheckpointLock()
            : StreamTaskActionExecutor.IMMEDIATE;
    return new SteppedStreamTask(
        environment, lock, UnfencedSinks.around(lock, environment.wiring()));
  }

  /**
   * Builds the chain, and opens its operators with their restored state.
   *
   * @param finished whether the operators had finished before the restored checkpoint. They are
   *     then opened only to commit, and no timer of theirs fires.
   */
  void open(boolean finished) throws Exception {
    if (finished) {
      var unused = timerService.quiesce();
    }
    holdBack(true);
    if (!environment.wiring().writers().isEmpty()) {
      var unused =
          systemTimerService.scheduleWithFixedDelay(now -> flush(), FLUSH_MILLIS, FLUSH_MILLIS);
    }
    // Operators can interrupt their timers only if they find these options when they open.
    Configuration job = environment.getJobConfiguration();
    job.set(
        CheckpointingOptions.ENABLE_UNALIGNED,
        mailbox.timersYield() || environment.settings().onlyHeadIsKeyed());
    job.set(CheckpointingOptions.ENABLE_UNALIGNED_INTERRUPTIBLE_TIMERS, true);
    restore();
    job.set(CheckpointingOptions.ENABLE_UNALIGNED, false);
    environment.getTaskStateManager().close();
    environment.getMetricGroup().getIOMetricGroup().markTaskStart();
    environment
        .metricExport()
        .count(
            endpoints, input instanceof NetworkInputs, !environment.wiring().writers().isEmpty());
    mailbox.checkFailure();
    if (finished && input instanceof NetworkInputs inputs) {
      inputs.endAllChannels();
    }
    var unused =
        systemTimerService.scheduleWithFixedDelay(
            now -> tick(), MetricExport.INTERVAL_MILLIS, MetricExport.INTERVAL_MILLIS);
  }

  /** Runs on Flink's timer thread, because the task's thread may be blocked in an operator. */
  private void flush() {
    mailbox.flushOutput();
    if (context.isBlocked()) {
      holdBack(true);
    }
  }

  /**
   * Publishes the metrics and the accumulators, and wakes a task that has keyed state. This method
   * runs on Flink's timer thread, so that the metrics stay current while the task is busy.
   */
  private void tick() {
    environment.metricExport().publish();
    try {
      reportAccumulators();
    } catch (IOException | RuntimeException e) {
      // An operator has changed an accumulator meanwhile. The final values are sent in any case.
    }
    if (environment.settings().hasKeyedState()) {
      context.wake(); // state must expire even if no records arrive
    }
  }

  private void reportAccumulators() throws IOException {
    environment.wiring().control().report(environment.getAccumulatorRegistry().getUserMap());
  }

  @Override
  @SuppressWarnings("unchecked") // the chain's output has the type of its first operator
  protected void init() throws Exception {
    UnfencedSinks sinks = checkpointLock instanceof UnfencedSinks guarded ? guarded : null;
    if (sinks != null) {
      sinks.watch(operatorChain);
    }
    for (var operator : operatorChain.getAllOperators()) {
      mailbox.calls().watch(operator.getStreamOperator());
      endpoints.watch(operator.getStreamOperator());
      keyedState.watch(operator.getStreamOperator());
      DroppedCommits.watch(
          operator.getStreamOperator(), environment.getJobConfiguration(), () -> !isRunning());
    }
    if (mainOperator instanceof SourceOperator<?, ?> source) {
      source.initReader();
      refuseIf(source.getSourceReader() instanceof ExternallyInducedSourceReader);
      input = new ReaderInput((SourceOperator<Object, ?>) source, operatorChain, context, mailbox);
    } else if (mainOperator instanceof StreamSource<?, ?> source
        && lock instanceof CheckpointLock own) {
      refuseIf(source.getUserFunction() instanceof ExternallyInducedSource);
      input = new FunctionInput((StreamSource<Object, ?>) source, operatorChain, own, environment);
    } else {
      NetworkInputs inputs = new NetworkInputs(operatorChain, configuration, environment, sinks);
      environment
          .getMetricGroup()
          .gauge(MetricNames.IO_CURRENT_INPUT_WATERMARK, inputs::watermarkMillis);
      inputs.addWatermarkGauges(mainOperator.getMetricGroup());
      input = inputs;
    }
  }

  private void refuseIf(boolean externallyInduced) {
    if (externallyInduced) {
      throw environment
          .wiring()
          .refusal("its source triggers checkpoints by itself", "run this job on Flink");
    }
  }

  Endpoints endpoints() {
    return endpoints;
  }

  @Override
  public ProcessingTimeServiceFactory getProcessingTimeServiceFactory() {
    var flinks = super.getProcessingTimeServiceFactory();
    return mail -> environment.activity().counting(flinks.createProcessingTimeService(mail));
  }

  ChainInput input() {
    return Objects.requireNonNull(input, "the chain is not open");
  }

  @Override
  public StreamTaskStateInitializer createStreamTaskStateInitializer(
      SubTaskInitializationMetricsBuilder metrics) {
    return new StreamTaskStateInitializerImpl(
        environment,
        new Backends(keyedState),
        metrics,
        TtlTimeProvider.DEFAULT,
        InternalTimeServiceManagerImpl::create,
        this::isCanceled);
  }

  /**
   * Keeps keyed state in the key-value store of Cairn's task, and operator state on the heap as all
   * backends do.
   */
  @SuppressWarnings("serial") // Flink serializes only the backends of a job's configuration
  private static final class Backends implements StateBackend {
    private final KeyedBackends keyed;

    Backends(KeyedBackends keyed) {
      this.keyed = keyed;
    }

    @Override
    public <K> AbstractKeyedStateBackend<K> createKeyedStateBackend(
        KeyedStateBackendParameters<K> parameters) throws Exception {
      return keyed.create(parameters);
    }

    @Override
    public OperatorStateBackend createOperatorStateBackend(
        OperatorStateBackendParameters parameters) throws Exception {
      return new HashMapStateBackend().createOperatorStateBackend(parameters);
    }
  }

  /** Does nothing. Flink calls this only in its own loop, which runs briefly during the restore. */
  @Override
  protected void processInput(MailboxDefaultAction.Controller controller) {}

  @Override
  public CanEmitBatchOfRecordsChecker getCanEmitBatchOfRecords() {
    return () -> input instanceof ReaderInput reader && reader.mayPollAgain();
  }

  /** Runs the mail that precedes the next input or barrier. */
  void runMail() throws Exception {
    if (mailbox.isPending()) {
      mailbox.run(1, false);
    }
  }

  /**
   * Runs mail, and then reads from a source.
   *
   * @param reads whether a source may be read
   * @return whether there is more to do at once
   */
  boolean work(int budget, boolean reads) throws Exception {
    holdBack(false);
    if (mailbox.isPending()) {
      // A source is polled after each batch of mail. Other input comes between the task's steps.
      mailbox.run(reads && input instanceof ReaderInput ? 1 : budget, true);
    }
    boolean more = reads && (context.isBlocked() || input().read(budget));
    if (environment.settings().hasKeyedState()
        && System.nanoTime() - sweptNanos >= SWEEP_INTERVAL_NANOS) {
      checkpointLock.run(keyedState::sweep);
      sweptNanos = System.nanoTime();
    }
    holdBack(context.isBlocked());
    return more || mailbox.isPending();
  }

  /** Runs mail while the output is blocked, unless the mail has emitted too much. */
  void backpressured(boolean runsMail) throws Exception {
    mailbox.checkFailure();
    holdBack(true);
    if (runsMail && mailbox.isPending()) {
      mailbox.run(1, true);
      if (mailbox.isPending() && !mailbox.isOverdrawn()) {
        context.wake();
      }
    }
  }

  /** Notes whether the subtask is kept from reading, by backpressure or by the job's state. */
  void holdBack(boolean held) {
    if (held == isHeldBack) {
      return;
    }
    synchronized (heldBack) {
      if (held) {
        heldBack.markStart();
      } else {
        heldBack.markEnd();
      }
      isHeldBack = held;
    }
  }

  void handleEvent(OperatorID operator, SerializedValue<OperatorEvent> event) throws Exception {
    checkpointLock.run(() -> operatorChain.dispatchOperatorEvent(operator, event));
  }

  /**
   * Finishes the operators after the end of their input, and sends the end of data.
   *
   * @param again whether the operators had already finished before the restored checkpoint. They
   *     are then only stopped, so that they do not emit their last results twice.
   */
  void finish(boolean again) throws Exception {
    checkpointLock.run(
        () -> {
          if (!again) {
            input().endInput();
          }
          input().emitMaxWatermark();
          endData(again ? StopMode.NO_DRAIN : StopMode.DRAIN);
          input().afterFinish();
        });
    mailbox.checkFailure();
  }

  /** Sends the end of data for operators that were opened only to commit. */
  void stopOperators() throws Exception {
    checkpointLock.run(() -> endData(StopMode.NO_DRAIN));
  }

  /** Runs an action while the thread of a source function is kept from the chain. */
  void exclusively(RunnableWithException action) throws Exception {
    checkpointLock.run(action);
  }

  /**
   * Sends the barrier, and takes the snapshots of all operators. What they emit in their snapshots
   * follows the barrier, as on Flink. Their keyed state is in the task's key-value store
   * afterwards. The caller must run this method {@link #exclusively}.
   *
   * @param finished whether the snapshot marks the operators as finished
   */
  TaskStateSnapshot snapshot(Announcement checkpoint, boolean finished) throws Exception {
    mailbox.checkFailure();
    environment.snapshotBegins(checkpoint);
    if (checkpoint.cut()) {
      OpenFiles.prepareCut(operatorChain, checkpoint.flinkId());
    } else {
      operatorChain.prepareSnapshotPreBarrier(checkpoint.flinkId());
    }
    context.sendBarrier();
    Map<OperatorID, OperatorSnapshotFutures> begun = new HashMap<>();
    operatorChain.snapshotState(
        begun,
        new CheckpointMetaData(checkpoint.flinkId(), checkpoint.timestampMillis()),
        checkpoint.options(),
        this::isRunning,
        ChannelStateWriteResult.EMPTY,
        new SpooledStreams(context::scratchDirectory));
    TaskStateSnapshot snapshot = new TaskStateSnapshot(begun.size(), finished);
    for (Map.Entry<OperatorID, OperatorSnapshotFutures> operator : begun.entrySet()) {
      snapshot.putSubtaskStateByOperatorID(
          operator.getKey(), FlinkApi.complete(operator.getValue()));
    }
    keyedState.flush();
    // A timer that has failed meanwhile may have left its operator's state half changed.
    mailbox.checkFailure();
    snapshots.add(checkpoint.flinkId());
    return snapshot;
  }

  /** Tells the operators that a checkpoint has completed, unless they have been told. */
  void completed(long checkpointId) throws Exception {
    if (snapshots.contains(checkpointId)) {
      snapshots.headSet(checkpointId, true).clear();
      checkpointLock.run(() -> operatorChain.notifyCheckpointComplete(checkpointId));
    }
    mailbox.checkFailure();
  }

  void aborted(long checkpointId) throws Exception {
    checkpointLock.run(() -> operatorChain.notifyCheckpointAborted(checkpointId));
  }

  /** Notes that a checkpoint will not complete. */
  void forget(long checkpointId) {
    snapshots.remove(checkpointId);
  }

  /**
   * Returns the watermark of the inputs. If the inputs have none, returns the highest watermark
   * that the chain itself has emitted.
   */
  long watermarkMillis() {
    long watermark =
        input instanceof NetworkInputs inputs ? inputs.shownWatermarkMillis() : Long.MIN_VALUE;
    if (watermark == Long.MIN_VALUE) {
      watermark = operatorChain.getMainOperatorOutput().getWatermarkGauge().getValue();
      for (RecordWriterOutput<?> output : operatorChain.getStreamOutputs()) {
        watermark = Math.max(watermark, output.getWatermarkGauge().getValue());
      }
    }
    return watermark;
  }

  /**
   * Closes the operators in the regular way, and reports their accumulators.
   *
   * @param finished whether they have finished, and so run the mail that is still waiting. The mail
   *     of stopped operators is dropped, because their savepoint still has its timers and calls.
   */
  void close(boolean finished) throws Exception {
    checkpointLock.run(
        () -> {
          var unused = timerService.quiesce();
          mailboxProcessor.prepareClose();
          if (finished) {
            mailboxProcessor.drain();
          }
        });
    mailbox.checkFailure();
    environment.metricExport().publish();
    if (Thread.interrupted()) {
      throw new InterruptedException(); // the next call would forget that the task must stop
    }
    if (checkpointLock instanceof UnfencedSinks sinks) {
      sinks.closeRegularly(() -> cleanUp(null));
    } else {
      cleanUp(null);
    }
    keyedState.flush();
    reportAccumulators();
  }

  /** Closes the operators in whatever state they are. */
  void abort() throws Exception {
    IOUtils.closeAll(this::cancel, this::closeGuarded, () -> cleanUp(null));
  }

  private void closeGuarded() throws Exception {
    if (checkpointLock instanceof UnfencedSinks sinks) {
      var chain = operatorChain;
      operatorChain = null; // Flink would close all operators, and so flush the sinks.
      sinks.abort(chain);
    }
  }

  @Override
  protected void cancelTask() throws Exception {
    if (input != null) {
      input.cancel();
    }
  }
}
