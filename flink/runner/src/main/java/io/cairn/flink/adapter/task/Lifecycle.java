package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.control.Announcement;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.lifecycle.LifecycleEffect;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent;
import io.cairn.flink.adapter.lifecycle.LifecycleRules;
import io.cairn.flink.adapter.lifecycle.LifecycleState;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Activity;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Origin;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Phase;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.plugin.FileSystems;
import io.cairn.flink.adapter.secret.Secrets;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.checkpoint.JobManagerTaskRestore;
import org.apache.flink.runtime.checkpoint.TaskStateSnapshot;
import org.apache.flink.runtime.io.network.api.StopMode;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.util.SerializedValue;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Takes one subtask from its restore to its end. This class reports what happens to {@link
 * LifecycleRules}, and carries out their decisions. Only the task's thread may use it, except for
 * {@link #receiveReply} with the calls that it causes.
 */
final class Lifecycle implements ControlClient.Listener {
  private final Wiring wiring;
  private final BareContext context;
  private final ControlClient control;
  private final Secrets secrets;
  private final ClassLoader loader;
  private final Configuration jobSettings;
  private final SubtaskRestore restore;
  private final EarlyMessages early = new EarlyMessages();
  private final Gauges gauges;
  private LifecycleState state;

  /** Is null until the task has asked for it. */
  private @Nullable InFlight inFlight;

  /** The operator state, from its arrival until the operators have opened. */
  private Optional<JobManagerTaskRestore> restored = Optional.empty();

  /** The operators, from the beginning of their opening until they are closed. */
  private @Nullable OpenChain chain;

  private volatile @Nullable ControlMail mail;

  /** Whether every checkpoint holds the state. Otherwise its announcement decides. */
  private boolean checkpointed;

  /**
   * The checkpoint of the newest cut, if it holds state. The control task may abort it any time.
   */
  private Optional<Announcement> cutting = Optional.empty();

  /** The running checkpoints that hold no state. Their completion commits nothing. */
  private final NavigableSet<Long> empty = new TreeSet<>();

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
    control = new ControlClient(context, loader, this);
    wiring = Wiring.of(plan, vertex, context, control);
    state = LifecycleState.initial(plan.takesCheckpoints(), wiring.inputChannels());
  }

  private void on(LifecycleEvent event) throws Exception {
    LifecycleRules.Step step = LifecycleRules.apply(state, event);
    state = step.next();
    for (LifecycleEffect effect : step.effects()) {
      actionOf(effect, event.checkpointId()).run();
    }
    context.wake();
  }

  private RunnableWithException actionOf(LifecycleEffect effect, long checkpointId) {
    List<PartitionWriter> writers = wiring.writers();
    return switch (effect) {
      case OPEN -> () -> openOperators(false);
      case OPEN_TO_COMMIT -> () -> openOperators(true);
      case SEND_MAX_WATERMARK -> this::sendMaxWatermark;
      case SEND_END_OF_DATA -> () -> writers.forEach(one -> one.notifyEndOfData(StopMode.DRAIN));
      case STOP_OPERATORS -> task()::stopOperators;
      case FINISH -> () -> task().finish(false);
      case FINISH_WITHOUT_RESULTS -> () -> task().finish(true);
      case REPORT_END_OF_INPUT -> this::reportEndOfInput;
      case DELIVER_MAIL -> () -> deliverMail(checkpointId);
      case PREPARE_INPUT -> task().input()::beforeBarrier;
      case DRAIN_INPUT -> task().input()::drain;
      case STOP_INPUT -> () -> task().input().stop(() -> control.announcement().isEmpty());
      case REFUSE_BARRIER ->
          throw new IllegalStateException("the job's last barrier has preceded the end of data");
      case SAVE_NOTHING -> restore.state()::clear;
      case SAVE_RUNNING -> () -> saveState(false);
      case SAVE_FINISHED -> () -> saveState(true);
      case SAVE_CLOSED -> restore.state()::closed;
      case TAKE_SNAPSHOT -> this::takeSnapshot;
      case PAUSE_INPUT -> this::pauseInput;
      case RESUME_INPUT -> task().input()::resume;
      case COMMIT -> () -> task().completed(control.checkpointId(checkpointId));
      case FORGET -> () -> task().forget(control.checkpointId(checkpointId));
      case SEND_END_OF_PARTITION -> () -> writers.forEach(PartitionWriter::finish);
      case CLOSE_FINISHED -> () -> closeOperators(true);
      case CLOSE_STOPPED -> () -> closeOperators(false);
      case REPORT_CLOSED -> control::operatorsClosed;
    };
  }

  private OpenChain chain() {
    return Objects.requireNonNull(chain, "the operators are not open");
  }

  private SteppedStreamTask task() {
    return chain().task();
  }

  InFlight inFlight(UnaryOperator<Exception> reported) {
    inFlight = new InFlight(wiring, reported);
    return inFlight;
  }

  void offerState() throws IOException {
    control.offer(restore.offer());
  }

  @Override
  public void open(Rope share, OptionalLong restoredId, boolean hasState) throws Exception {
    checkpointed = hasState || wiring.plan().takesAllCheckpoints();
    TaskStateSnapshot snapshot = restore.complete(share, restoredId, hasState);
    Origin origin = originOf(snapshot);
    if (snapshot != null && origin != Origin.ALL_CLOSED) {
      restored = Optional.of(new JobManagerTaskRestore(restoredId.orElseThrow(), snapshot));
    }
    on(new LifecycleEvent.Restored(origin));
    if (inFlight != null) {
      inFlight.opened(chain);
    }
    restored = Optional.empty();
    for (EarlyMessages.Message next = early.poll(); next != null; next = early.poll()) {
      receive(next.inputEdge(), next.sender(), next.bytes(), 0, next.bytes().length);
    }
    control.ready();
  }

  private Origin originOf(@Nullable TaskStateSnapshot snapshot) {
    if (snapshot != null && snapshot.isTaskDeployedAsFinished()) {
      return Origin.ALL_CLOSED;
    }
    if (restore.state().hadAllFinished() || context.isRestoredAfterEnd()) {
      return Origin.ALL_FINISHED;
    }
    return snapshot != null && snapshot.isTaskFinished() ? Origin.FINISHED : Origin.UNFINISHED;
  }

  private void openOperators(boolean onlyToCommit) throws Exception {
    Configuration operators = secrets.resolveVertex(wiring.vertex().configuration());
    ChainSettings settings = ChainSettings.of(jobSettings, operators, wiring.writers(), loader);
    var environment = new SubtaskEnvironment(wiring, settings, new RestoredState(restored), loader);
    gauges.opening(environment.mailbox().calls());
    chain = OpenChain.create(environment);
    chain.open(onlyToCommit);
    SteppedStreamTask task = task();
    mail = new ControlMail(environment.mailbox(), task, control);
    eventsArrived();
    NetworkInputs inputs = chain.inputs();
    gauges.opened(
        task.input(),
        task.endpoints(),
        OutputTap.of(settings.task(), wiring.writers(), loader),
        inputs != null ? inputs::status : environment.metricExport()::statusOfSource);
  }

  @Override
  public void go() throws Exception {
    on(new LifecycleEvent.Started());
  }

  private void sendMaxWatermark() throws IOException {
    for (PartitionWriter writer : wiring.writers()) {
      writer.emitMaxWatermark();
    }
  }

  private void reportEndOfInput() {
    if (wiring.plan().awaitsEndOf(wiring.vertex())) {
      control.endOfInput();
    }
  }

  @Override
  public void handleEvent(OperatorID operator, SerializedValue<OperatorEvent> event)
      throws Exception {
    if (chain != null) {
      task().handleEvent(operator, event);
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

  boolean acceptsInput() {
    return chain == null || chain.acceptsInput() || state.activity() == Activity.SUSPENDED;
  }

  void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) throws Exception {
    boolean isElement = inputEdge != ControlClient.EDGE && bytes[offset] >= 0;
    NetworkInputs inputs = null;
    if (chain != null) {
      // A record may arrive before the message that the job has started or resumed.
      chain.beforeMessage(isElement || state.works());
      inputs = chain.inputs();
    }
    if (inputEdge == ControlClient.EDGE) {
      control.receive(bytes, offset, length);
    } else if (inputs != null && isElement) {
      inputs.receive(Wiring.gateOf(inputEdge), sender, bytes, offset, length);
    } else if (state.phase() == Phase.RESTORING) {
      early.add(inputEdge, sender, bytes, offset, length);
    } else if (inputs == null) {
      wiring.checkNoRecord(bytes[offset]);
    } else if (bytes[offset] == EndMessage.END_OF_DATA) {
      inputs.endChannel(Wiring.gateOf(inputEdge));
      noticeEndOfInput();
    } else {
      on(new LifecycleEvent.PartitionEnded());
    }
  }

  boolean work(int budget) throws Exception {
    if (!state.works()) {
      control.deliverEvents();
    }
    if (chain == null || state.activity() == Activity.SUSPENDED) {
      return false;
    }
    boolean more = state.works() && chain.work(budget, state.phase() == Phase.RUNNING);
    if (chain.continueTimers()) {
      return true;
    }
    if (state.works()) {
      noticeEndOfInput();
    }
    return more;
  }

  void backpressured() throws Exception {
    if (chain != null) {
      chain.backpressured(state.works());
    }
  }

  private void noticeEndOfInput() throws Exception {
    if (state.phase() == Phase.RUNNING && task().input().hasEnded()) {
      on(new LifecycleEvent.InputEnded(chain().isUnchanged()));
    }
  }

  void beforeBarrier(long checkpointId, BarrierKind kind) throws Exception {
    on(new LifecycleEvent.BarrierArrived(checkpointId, kind));
    noticeEndOfInput();
    boolean savepoint = control.announcement().filter(Announcement::savepoint).isPresent();
    on(new LifecycleEvent.InputPrepared(savepoint));
    if (chain == null) {
      cut();
    } else {
      task().exclusively(this::cut);
    }
    if (cutting.isEmpty()) {
      empty.add(checkpointId);
    }
  }

  private void deliverMail(long checkpointId) throws Exception {
    control.barrierArrived(checkpointId);
    if (chain != null) {
      task().runMail();
    }
  }

  /** As on Flink, the operators take no snapshot if the checkpoint is aborted. */
  private void cut() throws Exception {
    cutting = control.announcement().filter(one -> checkpointed || one.holdsState());
    on(new LifecycleEvent.Cut(cutting.isPresent()));
  }

  private void saveState(boolean finished) throws Exception {
    restore.state().save(task().snapshot(cutting.orElseThrow(), finished));
  }

  private void takeSnapshot() throws Exception {
    control.barrierPassed(restore.nextOffer());
    context.takeSnapshot();
  }

  private void pauseInput() {
    task().input().pause();
    task().holdBack(true);
  }

  void completed(long checkpointId) throws Exception {
    boolean commits = !empty.contains(checkpointId);
    empty.headSet(checkpointId, true).clear();
    if (commits) {
      on(new LifecycleEvent.Completed(checkpointId));
    }
  }

  void aborted(long checkpointId) throws Exception {
    empty.remove(checkpointId);
    on(new LifecycleEvent.Aborted(checkpointId));
  }

  /**
   * Closes the operators while an error can still fail the job, because some operators write their
   * last output when they close.
   */
  private void closeOperators(boolean finished) throws Exception {
    OpenChain closing = chain();
    finalWatermarkMillis = closing.task().watermarkMillis();
    closing.task().close(finished);
    chain = null;
    mail = null;
    if (inFlight != null) {
      inFlight.closed();
    }
    gauges.closed();
    closing.release();
  }

  boolean isFinished() {
    if (state.isSettled()) {
      control.finished();
    }
    return state.isSettled();
  }

  long watermarkMillis() {
    return state.isOpen() ? task().watermarkMillis() : finalWatermarkMillis;
  }

  /** A subtask whose operators are closed waits only for the end of the job. */
  long activity() {
    if (!state.isOpen()) {
      return 0;
    }
    long timers = ((SubtaskEnvironment) task().getEnvironment()).activity().firedTimers();
    Endpoints ends = task().endpoints();
    return (timers + ends.total(false) + ends.total(true) + task().watermarkMillis())
        & Long.MAX_VALUE;
  }

  /** A subtask that runs no mail does not take its answers, so its calls only seem to be open. */
  double callShare() {
    return state.works() ? Math.max(gauges.calls().share(), task().input().share()) : 0;
  }

  void close() throws Exception {
    control.close();
    wiring.writers().forEach(PartitionWriter::close);
    if (chain != null) {
      chain.abort();
    }
  }
}
