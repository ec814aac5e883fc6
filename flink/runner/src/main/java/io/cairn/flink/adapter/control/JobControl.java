package io.cairn.flink.adapter.control;

import io.cairn.api.OperatorState;
import io.cairn.api.Serializers;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.control.ControlState.Chain;
import io.cairn.flink.adapter.control.Message.Kind;
import io.cairn.flink.adapter.metrics.JobReporters;
import io.cairn.flink.adapter.operatorstate.SnapshotSlot;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.FlinkIds;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.plugin.FileSystems;
import io.cairn.flink.adapter.savepoint.FlinkSavepoint;
import io.cairn.flink.adapter.secret.Secrets;
import io.cairn.flink.adapter.version.FlinkApi;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.metrics.groups.JobManagerJobMetricGroup;
import org.apache.flink.runtime.metrics.groups.UnregisteredMetricGroups;
import org.apache.flink.runtime.operators.coordination.AcknowledgeCheckpointEvent;
import org.apache.flink.runtime.operators.coordination.CoordinatorStoreImpl;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.streaming.api.operators.collect.CollectSinkAddressEvent;
import org.apache.flink.util.FlinkException;
import org.apache.flink.util.InstantiationUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does for one attempt of a job what Flink's JobManager does for the job's operators. This class
 * runs in an extra task of the job, the control task. Only that task's thread may use it. That
 * thread calls all coordinators, as Flink's main thread does.
 *
 * <p>An attempt begins with a handshake. Each subtask sends its restored operator state (its
 * offer). When all offers of a vertex have arrived, the state is redistributed. Each subtask then
 * receives its part (its share) and opens its operators. When all subtasks of the job are ready,
 * the sources may read, and checkpoints may begin.
 *
 * <p>If the job has several failover regions, this task outlives the restart of one. As on Flink,
 * the coordinators then hear that its subtasks have failed, and are reset to the restored
 * checkpoint. Those subtasks repeat the handshake. Any other failure restarts this task with all
 * subtasks.
 */
final class JobControl {
  private static final Logger LOG = LoggerFactory.getLogger(JobControl.class);

  /** The most requests of the job's client that may wait for their answers. */
  private static final int MAX_UNANSWERED = 64;

  private final Plan plan;
  private final BareContext context;
  private final ClassLoader loader;
  private final MainThread mainThread;
  private final SubtaskSender outbox;
  private final Coordinators coordinators = new Coordinators();
  private final Requests requests;
  private final List<Subtasks> subtasks = new ArrayList<>();
  private final List<Rejoins> rejoins = new ArrayList<>();
  private final OperatorState<byte[]> layout;
  private final List<Formats> formats = new ArrayList<>();
  private final List<Subtasks> awaited = new ArrayList<>();
  private final SnapshotSlot slot;

  /** The checkpoints whose barriers have been sent, and whose end is not known. */
  private final NavigableSet<Long> undecided = new TreeSet<>();

  private final Map<Object, CompletableFuture<byte[]>> unanswered = new ConcurrentHashMap<>();

  private final ClientService client;
  private final Optional<JobReporters> reporters;
  private final JobManagerJobMetricGroup metrics;
  private @Nullable JobCheckpoints checkpoints;
  private boolean hasState;
  private long restoredId = Message.NO_CHECKPOINT;
  private Optional<String> origin = Optional.empty();

  /** Whether a restart would read the savepoint of Flink again. */
  private boolean needsOrigin;

  private boolean going;
  private boolean stopping;
  private boolean exhausted;

  /** Whether the outputs have been finalized, so that the coordinators are being closed. */
  private boolean ending;

  JobControl(Plan plan, BareContext context, ClassLoader loader) {
    this.plan = plan;
    this.context = context;
    this.loader = loader;
    mainThread = new MainThread(context::wake);
    outbox = new SubtaskSender(context);
    requests = new Requests(coordinators, loader);
    slot = new SnapshotSlot(context.task());
    layout =
        context
            .task()
            .operatorState(
                StoredLayout.STATE, Serializers.bytes(), OperatorState.Redistribution.SPLIT);
    client = new ClientService(plan, coordinators, outbox, loader);
    reporters = JobReporters.of(plan, context, loader);
    metrics =
        reporters
            .map(JobReporters::newJobGroup)
            .orElseGet(UnregisteredMetricGroups::createUnregisteredJobManagerJobMetricGroup);
  }

  /** Restores and starts the coordinators. */
  void open(Secrets secrets) throws Exception {
    FileSystems.initializeOnce(secrets.resolveSettings(plan.jobConfiguration()), loader, context);
    Optional<ControlState> restored = restore();
    InFlightLoss.checkRemovedChains(
        restored.map(ControlState::chains).orElse(List.of()), plan, context);
    restoredId = restored.map(ControlState::checkpointId).orElse(Message.NO_CHECKPOINT);
    origin = restored.flatMap(ControlState::origin);
    needsOrigin = origin.isPresent() && !hasState;
    checkpoints =
        new JobCheckpoints(
            new JobCheckpoints.Parts(plan, context, coordinators, outbox, subtasks, secrets),
            new CheckpointIds(
                Math.max(0, restoredId),
                restored.map(ControlState::checkpointOffset).orElse(0L),
                CheckpointIds.Gaps.of(plan, context.restoredJob().isPresent())),
            hasState || plan.takesAllCheckpoints());
    var services =
        new HostedCoordinator.Services(
            context.task(), loader, mainThread, outbox, new CoordinatorStoreImpl(), metrics);
    for (Vertex vertex : plan.vertices()) {
      Subtasks heard = new Subtasks(outbox.parallelism(vertex), context::scratchDirectory);
      subtasks.add(heard);
      rejoins.add(new Rejoins(outbox.parallelism(vertex)));
      if (plan.awaitsEndOf(vertex)) {
        awaited.add(heard);
      }
      formats.add(new Formats(vertex, outbox.parallelism(vertex), secrets, loader));
      if (!hasState && !context.isRestoredAfterEnd()) {
        formats.get(vertex.index()).initializeOutputs();
      }
      for (var provider : vertex.coordinators()) {
        coordinators.add(
            new HostedCoordinator(
                services,
                vertex,
                secrets.resolve(provider).deserializeValue(loader),
                subtask -> heard.hasEnded(subtask) && !stopping && plan.isSource(vertex)));
      }
    }
    coordinators.start(restored);
  }

  private Optional<ControlState> restore() throws IOException {
    List<Rope> stored = slot.restored();
    hasState = !stored.isEmpty() && stored.get(0).length() > 0;
    if (hasState) {
      if (context.restoredJob().isPresent() && !layout.get().isEmpty()) {
        RestoreCheck.requireSameMeanings(StoredLayout.decode(layout.get().get(0)), plan, context);
      }
      return Optional.of(
          RestoreCheck.adopt(ControlState.decode(stored.get(0).toArray()), plan, context, loader));
    }
    return plan.savepoint().isPresent()
        ? Optional.of(importSavepoint(plan.savepoint().get().path()))
        : Optional.empty();
  }

  private JobCheckpoints checkpoints() {
    return Objects.requireNonNull(checkpoints, "the control task is not open");
  }

  private ControlState importSavepoint(String path) throws IOException {
    FlinkSavepoint savepoint = FlinkSavepoint.read(path, loader);
    Map<OperatorID, byte[]> states = new LinkedHashMap<>();
    for (Vertex vertex : plan.vertices()) {
      for (ChainedOperator operator : vertex.operators()) {
        byte[] state =
            savepoint.coordinatorState(FlinkApi.idPair(operator.id(), operator.uidHash()));
        if (state != null) {
          states.put(operator.id(), state);
        }
      }
    }
    long id = savepoint.checkpointId();
    return new ControlState(id, id, Optional.of(path), Chain.allOf(plan), states);
  }

  void receive(int vertexIndex, int subtask, byte[] piece) throws Exception {
    Subtasks heard = subtasks.get(vertexIndex);
    Optional<Message> whole = heard.decode(subtask, piece);
    if (whole.isEmpty() || ending) {
      return;
    }
    // Pass on the coordinators' queued events first. If this message ends a subtask's input, a
    // split that was assigned earlier would otherwise count as assigned too late.
    mainThread.runQueued();
    Message message = whole.get();
    Vertex vertex = plan.vertices().get(vertexIndex);
    switch (message.kind()) {
      case OFFER -> offered(vertex, subtask, message);
      case READY -> {
        heard.ready(subtask);
        if (!stopping || going) {
          goIfReady();
        }
      }
      case EVENT -> handleEvent(subtask, message);
      case SNAPSHOT_TAKEN -> {
        heard.snapshotTaken(subtask, message.number());
        if (plan.restartsRegions()) {
          rejoins
              .get(vertexIndex)
              .snapshotTaken(subtask, message.number(), Rope.of(message.payload()));
        }
      }
      case ALIGNED ->
          reporters.ifPresent(
              all -> all.aligned(message.number(), ByteBuffer.wrap(message.payload()).getLong()));
      case RESULT -> client.rowsArrived(message);
      case ACCUMULATORS -> client.accumulatorsArrived(vertexIndex, subtask, message.payload());
      case COORDINATION_REQUEST, AGGREGATE_REQUEST, SPLIT_REQUEST ->
          requests.answer(
              message, subtask, formats.get(vertexIndex), outbox.reply(vertex, subtask));
      case END_OF_INPUT -> heard.ended(subtask);
      case CLOSED -> heard.closed(subtask);
      case FINISHED -> heard.finished(subtask, message.number());
      default -> throw new IllegalStateException(vertex.id() + " has sent " + message.kind());
    }
    work();
  }

  private void handleEvent(int subtask, Message message) throws Exception {
    OperatorEvent event = InstantiationUtil.deserializeObject(message.payload(), loader);
    if (event instanceof CollectSinkAddressEvent sink) {
      // The sink names its host, but listens only on the loopback interface.
      int port = sink.getAddress().getPort();
      client.sinkListens(message.operator(), port);
      event = CollectedRows.addressOf(port);
    }
    if (!(event instanceof AcknowledgeCheckpointEvent)) {
      coordinators.get(message.operator()).handleEvent(subtask, event);
    }
  }

  /**
   * Answers a request of the job's client on the task's thread. Any thread may call this method.
   */
  CompletableFuture<byte[]> answer(byte[] request) {
    CompletableFuture<CompletableFuture<byte[]>> begun = new CompletableFuture<>();
    CompletableFuture<byte[]> answer = begun.thenCompose(later -> later);
    Object key = new Object();
    unanswered.put(key, answer);
    var unused = answer.whenComplete((bytes, failure) -> unanswered.remove(key));
    if (mainThread.isClosed() || unanswered.size() > MAX_UNANSWERED) {
      answer.cancel(false);
    } else {
      mainThread.execute(() -> begun.complete(client.answer(request)));
    }
    return answer;
  }

  private void share(Vertex vertex, List<Rope> shares) {
    Kind kind = hasState ? Kind.OPEN : Kind.START;
    for (int subtask = 0; subtask < shares.size(); subtask++) {
      outbox.add(vertex, subtask, Message.withState(kind, restoredId, shares.get(subtask)));
    }
    coordinators.of(vertex).forEach(HostedCoordinator::subtasksAreReady);
    rejoins.get(vertex.index()).started(plan.restartsRegions() ? shares : List.of());
  }

  private void offered(Vertex vertex, int subtask, Message offer) throws IOException {
    Rejoins restarts = rejoins.get(vertex.index());
    if (!restarts.hasStarted()) {
      subtasks
          .get(vertex.index())
          .offered(subtask, offer.state())
          .ifPresent(all -> share(vertex, all));
      return;
    }
    offer.state().deleteFiles();
    if (checkpoints().isOwn(offer.number())) {
      checkpoints().completed(offer.number()); // This task may not have heard of that yet.
      restarts.restored(subtask, offer.number());
    } else {
      restarts.restored(subtask, 0);
    }
  }

  /** Handles the restart of a subtask whose failover region has failed. */
  void replaced(int vertexIndex, int subtask, long attempt) throws FlinkException {
    if (exhausted || stopping) {
      // The job's last barrier would end the input that the subtask has to read again.
      throw new FlinkException("a subtask has failed at the end of the job, so all tasks restart");
    }
    mainThread.runQueued();
    Vertex vertex = plan.vertices().get(vertexIndex);
    subtasks.get(vertexIndex).replaced(subtask);
    rejoins.get(vertexIndex).replaced(subtask);
    outbox.replaced(vertex, subtask, attempt);
    coordinators.of(vertex).forEach(hosted -> hosted.subtaskFailed(subtask, attempt));
  }

  private void reopenSubtasks() throws FlinkException, IOException {
    for (Vertex vertex : plan.vertices()) {
      for (Rejoins.Share share : rejoins.get(vertex.index()).due()) {
        boolean own = share.checkpointId() > 0;
        long id = own ? checkpoints().flinkId(share.checkpointId()) : restoredId;
        Kind kind = own || hasState ? Kind.OPEN : Kind.START;
        outbox.add(vertex, share.subtask(), Message.withState(kind, id, share.bytes()));
        coordinators.of(vertex).forEach(hosted -> hosted.subtaskRestored(share.subtask(), id));
      }
    }
  }

  private void goIfReady() {
    if (!allReady()) {
      return;
    }
    going = true;
    for (Vertex vertex : plan.vertices()) {
      for (int subtask = 0; subtask < outbox.parallelism(vertex); subtask++) {
        if (subtasks.get(vertex.index()).goes(subtask)) {
          outbox.add(vertex, subtask, Message.of(Kind.GO));
        }
      }
    }
  }

  /** Returns whether all subtasks have restored and opened their operators. */
  boolean allReady() {
    return subtasks.stream().allMatch(Subtasks::allReady);
  }

  /**
   * Passes on what the coordinators have sent, and returns whether all of it is in the channels.
   */
  boolean work() throws FlinkException, IOException {
    mainThread.runQueued();
    checkpoints().notifyCoordinators();
    reopenSubtasks();
    return outbox.send();
  }

  /** Keeps the sources from beginning to read, if they have not begun yet. */
  void draining() {
    stopping = true;
  }

  boolean acceptsBarrier(long checkpointId, BarrierKind kind) throws Exception {
    stopping |= kind == BarrierKind.END_OF_INPUT;
    goIfReady();
    work();
    return allReady() && checkpoints().prepare(checkpointId, kind) && outbox.send();
  }

  void beforeBarrier(long checkpointId, BarrierKind kind) throws IOException {
    Optional<ControlState> state = checkpoints().announce(checkpointId, kind, origin);
    slot.put(Rope.of(state.isPresent() ? state.get().encode() : new byte[0]));
    layout.set(
        state.isPresent() ? List.of(StoredLayout.of(state.get(), plan).encode()) : List.of());
    undecided.add(checkpointId);
    outbox.send();
  }

  void completed(long checkpointId) throws FlinkException, IOException {
    undecided.headSet(checkpointId, true).clear();
    rejoins.forEach(vertex -> vertex.completed(checkpointId));
    checkpoints().completed(checkpointId);
    if (needsOrigin && plan.takesAllCheckpoints()) {
      needsOrigin = false;
      LOG.info(
          "checkpoint {} is complete, so the job no longer needs Flink's files of {}",
          checkpointId,
          origin.orElseThrow());
    }
    work();
  }

  void aborted(long checkpointId) throws FlinkException, IOException {
    undecided.remove(checkpointId);
    rejoins.forEach(vertex -> vertex.retain(undecided::contains));
    checkpoints().aborted(checkpointId);
    work();
  }

  boolean isExhausted() {
    exhausted |= going && allReady() && awaited.stream().allMatch(Subtasks::allEnded);
    return exhausted;
  }

  /**
   * Returns whether the job has done all that follows its newest checkpoint. If the job ends with
   * that checkpoint, this method does what Flink does after the last subtask has closed: it
   * finalizes the outputs, closes the coordinators, and leaves the result.
   */
  boolean isFinished() throws IOException {
    long last = checkpoints().lastBarrier();
    if (!ending) {
      if (!outbox.isEmpty() || !subtasks.stream().allMatch(vertex -> vertex.allFinished(last))) {
        return false;
      }
      if (!checkpoints().endsJob() || !subtasks.stream().allMatch(Subtasks::allClosed)) {
        finalizeIfRestoredToCommit();
        return true;
      }
      ending = true;
      finalizeOutputs();
      context.leaveResult(client.result());
      closeMainThread();
    }
    return coordinators.closeInBackground(context::wake);
  }

  /**
   * Handles a job that has not seen its last barrier. Mostly it is about to be rescaled or moved.
   * But if its sources have never read, it has restarted from the savepoint with which it stops.
   */
  private void finalizeIfRestoredToCommit() throws IOException {
    if (!going) {
      finalizeOutputs();
    }
  }

  private void finalizeOutputs() throws IOException {
    for (Formats each : formats) {
      each.finalizeOutputs(FlinkIds.attemptNumber(context.task()));
    }
  }

  private void closeMainThread() {
    mainThread.close();
    unanswered.values().forEach(answer -> answer.cancel(false));
  }

  void close() {
    closeMainThread();
    coordinators.close();
    metrics.close();
  }
}
