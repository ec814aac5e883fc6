package io.cairn.flink.adapter.control;

import io.cairn.api.TaskContext;
import io.cairn.flink.adapter.control.Message.Kind;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.FlinkIds;
import io.cairn.flink.adapter.plan.Vertex;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntPredicate;
import org.apache.flink.api.common.JobID;
import org.apache.flink.metrics.groups.OperatorCoordinatorMetricGroup;
import org.apache.flink.runtime.checkpoint.CheckpointCoordinator;
import org.apache.flink.runtime.executiongraph.ExecutionAttemptID;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.messages.Acknowledge;
import org.apache.flink.runtime.metrics.groups.InternalOperatorCoordinatorMetricGroup;
import org.apache.flink.runtime.metrics.groups.JobManagerJobMetricGroup;
import org.apache.flink.runtime.operators.coordination.CoordinatorStore;
import org.apache.flink.runtime.operators.coordination.OperatorCoordinator;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.runtime.operators.coordination.TaskNotRunningException;
import org.apache.flink.runtime.source.coordinator.SourceCoordinatorProvider;
import org.apache.flink.runtime.source.event.AddSplitEvent;
import org.apache.flink.runtime.source.event.IsProcessingBacklogEvent;
import org.apache.flink.util.FlinkException;
import org.apache.flink.util.FlinkRuntimeException;
import org.apache.flink.util.InstantiationUtil;
import org.jspecify.annotations.Nullable;

/**
 * Runs one of Flink's operator coordinators, and delivers its events exactly once.
 *
 * <p>A coordinator's snapshot is taken at the moment at which the coordinator completes the
 * snapshot's future. An event sent before that moment precedes the checkpoint's announcement, so
 * the subtask handles it before its own snapshot. A later event is held until the announcement has
 * been sent. The subtask's {@link EventQueue} then holds it until the subtask has taken its
 * snapshot.
 *
 * <p>As on Flink, an event from a subtask has no such guarantee. It may be sent before the
 * subtask's snapshot and arrive after the coordinator's snapshot. A restore then loses the event.
 * Readers therefore register and ask for splits again after each restart.
 *
 * <p>Coordinators run in the control task, which stands in for Flink's JobManager. Only that task's
 * thread may call this class. Any thread may use the context and the gateways.
 */
final class HostedCoordinator {
  /** The limit on the total size of a coordinator's unsent events. The job fails above it. */
  static final long MAX_WAITING_EVENT_BYTES = 256L << 20;

  /**
   * What the coordinators of a job share.
   *
   * @param loader the loader of the job's classes
   */
  record Services(
      TaskContext task,
      ClassLoader loader,
      MainThread mainThread,
      SubtaskSender outbox,
      CoordinatorStore store,
      JobManagerJobMetricGroup metrics) {}

  private final Services services;
  private final Vertex vertex;
  private final OperatorID operator;
  private final String name;
  private final int parallelism;
  private final JobID jobId;
  private final IntPredicate hasEnded;
  private final OperatorCoordinator coordinator;
  private final AtomicLong waitingBytes = new AtomicLong();
  private final List<Runnable> heldEvents = new ArrayList<>();

  /** The newest attempt of each subtask. */
  private final List<ExecutionAttemptID> attempts = new ArrayList<>();

  /** The subtasks whose newest attempt the coordinator knows. */
  private final BitSet ready = new BitSet();

  /** The snapshot that was asked for last, until it is given up or its barrier has been sent. */
  private @Nullable CompletableFuture<byte[]> requested;

  /** Whether the {@link #requested} snapshot has been taken. If so, new events are held back. */
  private boolean holding;

  /** Why the {@link #requested} snapshot has failed, or null if it has not. */
  private @Nullable Throwable snapshotFailure;

  /**
   * Creates the coordinator, but does not start it.
   *
   * @param hasEnded says whether a subtask has reached the end of its input while the job runs on
   */
  HostedCoordinator(
      Services services,
      Vertex vertex,
      OperatorCoordinator.Provider provider,
      IntPredicate hasEnded)
      throws Exception {
    this.services = services;
    this.vertex = vertex;
    this.hasEnded = hasEnded;
    operator = provider.getOperatorId();
    name =
        vertex.operators().stream()
            .filter(chained -> chained.id().equals(operator))
            .map(ChainedOperator::name)
            .findFirst()
            .orElse(vertex.name());
    parallelism = services.outbox().parallelism(vertex);
    jobId = FlinkIds.jobId(services.task());
    for (int subtask = 0; subtask < parallelism; subtask++) {
      attempts.add(FlinkIds.attemptId(services.task(), vertex, subtask));
    }
    // Flink wraps a source's coordinator to replace it after a failure, and that wrapper closes it
    // in the background. Here a failure replaces the whole task, which must leave no thread behind.
    coordinator =
        provider instanceof SourceCoordinatorProvider<?> source
            ? source.getCoordinator(new Context())
            : provider.create(new Context());
  }

  OperatorID operator() {
    return operator;
  }

  Vertex vertex() {
    return vertex;
  }

  String name() {
    return name;
  }

  OperatorCoordinator coordinator() {
    return coordinator;
  }

  /** Tells the coordinator that it may send events to all its subtasks. */
  void subtasksAreReady() {
    for (int subtask = 0; subtask < parallelism; subtask++) {
      subtaskIsReady(subtask);
    }
  }

  private void subtaskIsReady(int subtask) {
    ExecutionAttemptID attempt = attempts.get(subtask);
    ready.set(subtask);
    coordinator.executionAttemptReady(subtask, attempt.getAttemptNumber(), new Gateway(attempt));
  }

  /**
   * Tells the coordinator that a subtask has failed. Further events to that attempt are dropped.
   */
  void subtaskFailed(int subtask, long nextAttempt) {
    ExecutionAttemptID old =
        attempts.set(subtask, FlinkIds.attemptId(services.task(), vertex, subtask, nextAttempt));
    if (ready.get(subtask)) {
      ready.clear(subtask);
      coordinator.executionAttemptFailed(
          subtask, old.getAttemptNumber(), new FlinkException("its failover region restarts"));
    }
  }

  /** Tells the coordinator that a subtask goes on from a checkpoint. */
  void subtaskRestored(int subtask, long checkpointId) {
    coordinator.subtaskReset(subtask, checkpointId);
    subtaskIsReady(subtask);
  }

  void handleEvent(int subtask, OperatorEvent event) throws Exception {
    coordinator.handleEventFromOperator(subtask, attempts.get(subtask).getAttemptNumber(), event);
  }

  /**
   * Asks for the coordinator's snapshot, unless that has been done since the last {@link
   * #releaseEvents}.
   *
   * @return whether the snapshot has been taken
   */
  boolean takeSnapshot(long checkpointId) throws Exception {
    if (requested == null) {
      CompletableFuture<byte[]> result = new CompletableFuture<>();
      requested = result;
      // This callback runs on the thread that completes the future. So the call of taken() is
      // queued behind all events that the same thread has sent before.
      var unused =
          result.whenComplete(
              (state, failure) -> services.mainThread().execute(() -> taken(result, failure)));
      coordinator.checkpointCoordinator(checkpointId, result);
    }
    return holding;
  }

  /** Returns the state of the snapshot that has been taken, unless the coordinator gave none. */
  Optional<byte[]> snapshot() {
    return Optional.ofNullable(Objects.requireNonNull(requested).join());
  }

  @SuppressWarnings("ReferenceEquality") // each request has a future of its own
  private void taken(CompletableFuture<byte[]> result, @Nullable Throwable failure) {
    if (result != requested) {
      return;
    }
    snapshotFailure = failure;
    holding = failure == null;
  }

  /** Returns why the snapshot that was asked for has failed, if it has. */
  Optional<Throwable> snapshotFailure() {
    return Optional.ofNullable(snapshotFailure);
  }

  /** Sends the held events, after the barrier has been sent or its checkpoint was given up. */
  void releaseEvents() {
    requested = null;
    holding = false;
    snapshotFailure = null;
    heldEvents.forEach(Runnable::run);
    heldEvents.clear();
  }

  private void fail(String what, Throwable cause) {
    services
        .mainThread()
        .fail(
            new FlinkException(
                "the coordinator of operator '%s' %s: %s".formatted(name, what, cause), cause));
  }

  private final class Gateway implements OperatorCoordinator.SubtaskGateway {
    private final ExecutionAttemptID attempt;

    /**
     * What the subtask was last told about a backlog. A source's coordinator repeats that when the
     * reader registers, because on Flink the subtask starts too late to hear it the first time.
     */
    private final AtomicReference<@Nullable Boolean> backlog = new AtomicReference<>();

    Gateway(ExecutionAttemptID attempt) {
      this.attempt = attempt;
    }

    /**
     * {@inheritDoc}
     *
     * <p>The result is complete when the event has its place in the order of the channel. From then
     * on, the event either arrives or the subtask restarts.
     */
    @Override
    public CompletableFuture<Acknowledge> sendEvent(OperatorEvent event) {
      if (services.mainThread().isClosed()) {
        return CompletableFuture.failedFuture(
            new TaskNotRunningException("the subtasks of operator '" + name + "' have ended"));
      }
      if (event instanceof IsProcessingBacklogEvent news
          && Objects.equals(
              backlog.getAndSet(news.isProcessingBacklog()), news.isProcessingBacklog())) {
        return CompletableFuture.completedFuture(Acknowledge.get());
      }
      Message message = new Message(Kind.EVENT, 0, operator, serialize(event));
      if (waitingBytes.addAndGet(message.payload().length) > MAX_WAITING_EVENT_BYTES) {
        throw new FlinkRuntimeException(
            "the coordinator of operator '%s' has sent more than %d bytes of events that still wait"
                .formatted(name, MAX_WAITING_EVENT_BYTES));
      }
      boolean assignsSplits = event instanceof AddSplitEvent;
      CompletableFuture<Acknowledge> result = new CompletableFuture<>();
      Runnable send = () -> send(message, assignsSplits, result);
      services.mainThread().execute(() -> sendOrHold(send));
      return result;
    }

    private void sendOrHold(Runnable send) {
      if (holding) {
        heldEvents.add(send);
      } else {
        send.run();
      }
    }

    private void send(
        Message message, boolean assignsSplits, CompletableFuture<Acknowledge> result) {
      if (!attempt.equals(attempts.get(getSubtask()))) {
        // The subtask's reset undoes all events since its checkpoint.
        waitingBytes.addAndGet(-message.payload().length);
        result.complete(Acknowledge.get());
        return;
      }
      if (assignsSplits && hasEnded.test(getSubtask())) {
        // Nobody would read these splits. Flink also restarts when it loses such an event.
        fail(
            "has lost an event",
            new FlinkException("subtask " + getSubtask() + " got a split after its input ended"));
        return;
      }
      services.outbox().post(vertex, getSubtask(), message);
      waitingBytes.addAndGet(-message.payload().length);
      result.complete(Acknowledge.get());
    }

    private byte[] serialize(OperatorEvent event) {
      try {
        return InstantiationUtil.serializeObject(event);
      } catch (IOException e) {
        throw new FlinkRuntimeException(
            "an event of operator '" + name + "' is not serializable", e);
      }
    }

    @Override
    public ExecutionAttemptID getExecution() {
      return attempt;
    }

    @Override
    public int getSubtask() {
      return attempt.getSubtaskIndex();
    }
  }

  private final class Context implements OperatorCoordinator.Context {
    private final OperatorCoordinatorMetricGroup metrics =
        new InternalOperatorCoordinatorMetricGroup(
            services.metrics().getOrAddOperator(vertex.flinkId(), vertex.name(), operator, name));

    @Override // since Flink 2
    public JobID getJobID() {
      return jobId;
    }

    @Override
    public OperatorID getOperatorId() {
      return operator;
    }

    @Override
    public OperatorCoordinatorMetricGroup metricGroup() {
      return metrics;
    }

    @Override
    public void failJob(Throwable cause) {
      fail("has failed", cause);
    }

    @Override
    public int currentParallelism() {
      return parallelism;
    }

    @Override
    public ClassLoader getUserCodeClassloader() {
      return services.loader();
    }

    @Override
    public CoordinatorStore getCoordinatorStore() {
      return services.store();
    }

    @Override
    public boolean isConcurrentExecutionAttemptsSupported() {
      return false;
    }

    /**
     * Returns null. Flink uses the result only to lengthen the checkpoint interval during a
     * backlog.
     */
    @Override
    public @Nullable CheckpointCoordinator getCheckpointCoordinator() {
      return null;
    }
  }
}
