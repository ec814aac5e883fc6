package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareContext;
import io.cairn.flink.adapter.bytes.Rope;
import io.cairn.flink.adapter.control.Message.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.accumulators.Accumulator;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.java.ClosureCleaner;
import org.apache.flink.core.io.InputSplit;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.jobgraph.tasks.InputSplitProvider;
import org.apache.flink.runtime.jobgraph.tasks.InputSplitProviderException;
import org.apache.flink.runtime.jobgraph.tasks.TaskOperatorEventGateway;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.runtime.operators.coordination.OperatorEvent;
import org.apache.flink.runtime.taskexecutor.GlobalAggregateManager;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.SerializedThrowable;
import org.apache.flink.util.SerializedValue;
import org.jspecify.annotations.Nullable;

/**
 * Connects a subtask to the job's control task, which stands in for Flink's JobManager. This class
 * also implements the three services of Flink's {@code Environment} that would call the JobManager.
 *
 * <p>A subtask goes through these steps:
 *
 * <ol>
 *   <li>When its channels are connected, it sends its restored operator state with {@link #offer}.
 *   <li>In {@link Listener#open} it opens its operators. Then it calls {@link #ready}.
 *   <li>After {@link Listener#go}, a source may read. No barrier arrives before that. Records may
 *       arrive at any time, even before {@code open}, because operators can emit while they open.
 *   <li>A source calls {@link #endOfInput} when its input has ended.
 *   <li>After the job's last checkpoint, the subtask calls {@link #finished}.
 * </ol>
 *
 * <p>Events and the notices of checkpoints do not come through the subtask's input channel, where
 * backpressure would hold them up. They come as replies, and reach the operators as mail.
 *
 * <p>Any thread may call Flink's methods, {@link #receiveReply}, {@link #report} and {@link
 * #close}, and may wait for their results. Only the task's thread may call the other methods.
 */
public final class ControlClient
    implements TaskOperatorEventGateway, GlobalAggregateManager, InputSplitProvider, AutoCloseable {

  /** The number of the input edge on which every vertex receives the control task's messages. */
  public static final int EDGE = 0;

  /**
   * Handles the control task's messages. Unless a method says otherwise, the task's thread calls
   * it.
   */
  public interface Listener {
    /**
     * Tells the subtask to open its operators. Their coordinators already accept events.
     *
     * @param share the operator state that the control task has assigned to this subtask
     * @param restoredCheckpointId Flink's id of the checkpoint or savepoint that is restored
     * @param hasState whether the job continues from state of Cairn
     */
    void open(Rope share, OptionalLong restoredCheckpointId, boolean hasState) throws Exception;

    /** Tells the subtask that all subtasks of the job are ready. */
    void go() throws Exception;

    /**
     * Delivers an event from a coordinator. The operator must have handled it before the subtask
     * takes its next snapshot, because the coordinator's snapshot counts the event as sent.
     */
    void handleEvent(OperatorID operator, SerializedValue<OperatorEvent> event) throws Exception;

    /** Says on any thread that {@link #deliverEvents} or {@link #awaitsBarrier} may have news. */
    void eventsArrived();

    /** Says on any thread that a checkpoint has completed. */
    void completionArrived(long checkpointId);

    /** Says on any thread that a checkpoint was aborted. */
    void abortArrived(long checkpointId);
  }

  private final BareContext context;
  private final ClassLoader loader;
  private final Listener listener;
  private final Message.Decoder messages;
  private final Message.Decoder replies;
  private final Object sending = new Object();
  private final AtomicLong requestNumbers = new AtomicLong();
  private final Map<Long, CompletableFuture<Message>> requests = new ConcurrentHashMap<>();
  private final EventQueue events = new EventQueue();
  private final CollectedRows rows = new CollectedRows();
  private volatile boolean closed;
  private volatile long checkpointOffset;
  private long lastBarrier;
  private boolean ended;
  private boolean finished;

  /** Makes a client, which sends nothing yet. The loader must have the classes of the job. */
  public ControlClient(BareContext context, ClassLoader loader, Listener listener) {
    this.context = context;
    this.loader = loader;
    this.listener = listener;
    this.messages = new Message.Decoder(context::scratchDirectory);
    this.replies = new Message.Decoder(context::scratchDirectory);
  }

  /**
   * Sends the subtask's restored operator state to the control task, which redistributes it among
   * the subtasks of the vertex. The state may have any size.
   */
  public void offer(Rope state) {
    send(Message.withState(Kind.OFFER, context.restoredCheckpoint(), state));
  }

  /** Reports that the subtask's operators are open. */
  public void ready() {
    send(Message.of(Kind.READY));
  }

  /** Reports that the input of a source has ended. Further calls have no effect. */
  public void endOfInput() {
    if (!ended) {
      ended = true;
      send(Message.of(Kind.END_OF_INPUT));
    }
  }

  /** Sends the current values of the subtask's accumulators, if it has any. */
  public void report(Map<String, Accumulator<?, ?>> accumulators) throws IOException {
    if (!accumulators.isEmpty()) {
      byte[] serialized = InstantiationUtil.serializeObject(new HashMap<>(accumulators));
      send(Message.of(Kind.ACCUMULATORS, 0, serialized));
    }
  }

  /** Reports the bytes that were read while the barriers of a checkpoint were aligned. */
  public void aligned(long checkpointId, long bytes) {
    send(
        Message.of(
            Kind.ALIGNED, checkpointId, ByteBuffer.allocate(Long.BYTES).putLong(bytes).array()));
  }

  /** Reports that the operators have been closed, and with them each {@code OutputFormat}. */
  public void operatorsClosed() {
    send(Message.of(Kind.CLOSED));
  }

  /**
   * Reports that the subtask has done everything that follows its newest checkpoint. Further calls
   * for the same checkpoint have no effect.
   */
  public void finished() {
    if (!finished) {
      finished = true;
      send(Message.of(Kind.FINISHED, lastBarrier));
    }
  }

  /** Passes the events that are due to the listener. */
  public void deliverEvents() throws Exception {
    for (Message next = events.poll(); next != null; next = events.poll()) {
      listener.handleEvent(next.operator(), SerializedValue.fromBytes(next.payload()));
    }
  }

  /** Returns whether a checkpoint has begun whose barrier the subtask has not reached. */
  public boolean awaitsBarrier() {
    return events.hasAnnouncement();
  }

  /** Delivers all events that a checkpoint counts as sent. */
  public void barrierArrived(long checkpointId) throws Exception {
    lastBarrier = checkpointId;
    finished = false;
    events.awaitAnnouncement(checkpointId);
    deliverEvents();
  }

  /** Describes the checkpoint whose barrier has arrived. Returns nothing if it has been aborted. */
  public Optional<Announcement> announcement() {
    return events.announcement(lastBarrier);
  }

  /**
   * Reports that the operators have taken their snapshots, and releases the held events.
   *
   * @param offer what the subtask would {@link #offer} after restoring this snapshot, if failover
   *     regions of the job restart by themselves
   */
  public void barrierPassed(byte[] offer) {
    send(Message.of(Kind.SNAPSHOT_TAKEN, lastBarrier, offer));
    events.release(id -> id == lastBarrier);
    listener.eventsArrived();
  }

  /**
   * Returns the id under which Flink's operators know a checkpoint whose barrier has arrived. It is
   * higher than Cairn's id if the job has ever started from a savepoint of Flink.
   */
  public long checkpointId(long cairnCheckpointId) {
    return cairnCheckpointId + checkpointOffset;
  }

  /** Handles a message from the input edge {@link #EDGE}. */
  public void receive(byte[] bytes, int offset, int length) throws Exception {
    Optional<Message> whole = messages.add(bytes, offset, length);
    if (whole.isEmpty()) {
      return;
    }
    Message message = whole.get();
    switch (message.kind()) {
      case OPEN, START ->
          listener.open(
              message.state(),
              message.number() == Message.NO_CHECKPOINT
                  ? OptionalLong.empty()
                  : OptionalLong.of(message.number()),
              message.kind() == Kind.OPEN);
      case GO -> listener.go();

      default -> throw new IllegalStateException("the control task has sent " + message.kind());
    }
  }

  /** Handles a reply from the input edge {@link #EDGE}. */
  public void receiveReply(byte[] bytes) {
    Optional<Message> whole;
    synchronized (replies) {
      whole = replies.add(bytes, 0, bytes.length);
    }
    whole.ifPresent(this::arrived);
  }

  private void arrived(Message message) {
    long number = message.number();
    switch (message.kind()) {
      case EVENT -> {
        events.add(message);
        listener.eventsArrived();
      }
      case CHECKPOINT -> {
        checkpointOffset = Announcement.decode(message.payload()).flinkId() - number;
        events.add(message);
        listener.eventsArrived();
      }
      case COMPLETED -> listener.completionArrived(number);
      case ABORTED, FORGOTTEN -> {
        events.release(id -> id == number);
        if (message.kind() == Kind.ABORTED) {
          listener.abortArrived(number);
        }
        listener.eventsArrived();
      }
      case COLLECT_REQUEST -> rows.fetch(message, this::send);
      default -> {
        CompletableFuture<Message> waiting = requests.remove(number);
        if (waiting != null) {
          // The job's callbacks must not run on a thread of the network.
          waiting.completeAsync(() -> message);
        }
      }
    }
  }

  @Override
  public void sendOperatorEventToCoordinator(
      OperatorID operator, SerializedValue<OperatorEvent> event) {
    send(new Message(Kind.EVENT, 0, operator, event.getByteArray()));
  }

  @Override
  public CompletableFuture<CoordinationResponse> sendRequestToCoordinator(
      OperatorID operator, SerializedValue<CoordinationRequest> request) {
    return request(Kind.COORDINATION_REQUEST, operator, request.getByteArray())
        .thenCompose(
            reply -> {
              try {
                return CompletableFuture.completedFuture(resultOf(reply, loader));
              } catch (IOException e) {
                return CompletableFuture.failedFuture(Objects.requireNonNullElse(e.getCause(), e));
              }
            });
  }

  @Override
  public <I, A, O> @Nullable O updateGlobalAggregate(
      String name, Object aggregand, AggregateFunction<I, A, O> function) throws IOException {
    ClosureCleaner.clean(function, ExecutionConfig.ClosureCleanerLevel.RECURSIVE, true);
    byte[] update =
        InstantiationUtil.serializeObject(new Requests.AggregateUpdate(name, aggregand, function));
    return resultOf(await(Kind.AGGREGATE_REQUEST, update), loader);
  }

  @Override
  public @Nullable InputSplit getNextInputSplit(ClassLoader userLoader)
      throws InputSplitProviderException {
    try {
      return resultOf(await(Kind.SPLIT_REQUEST, new byte[0]), userLoader);
    } catch (IOException e) {
      throw new InputSplitProviderException("the control task has given no input split", e);
    }
  }

  /** Fails the requests that still wait, and drops all later messages. */
  @Override
  public void close() {
    closed = true;
    rows.close();
    requests.values().forEach(ControlClient::failAsClosed);
    requests.clear();
  }

  private static void failAsClosed(CompletableFuture<Message> request) {
    request.completeExceptionally(new IOException("the task has ended"));
  }

  private CompletableFuture<Message> request(Kind kind, OperatorID operator, byte[] payload) {
    long number = requestNumbers.incrementAndGet();
    CompletableFuture<Message> reply = new CompletableFuture<>();
    requests.put(number, reply);
    send(new Message(kind, number, operator, payload));
    if (closed) {
      failAsClosed(reply);
    }
    return reply;
  }

  /**
   * Sends a request and waits for the reply. A failure of the attempt also ends the wait, because
   * the task's thread is then interrupted.
   */
  private Message await(Kind kind, byte[] payload) throws IOException {
    try {
      return request(kind, Message.NO_OPERATOR, payload).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the control task", e);
    } catch (ExecutionException e) {
      throw new IOException("the control task has not answered", e);
    }
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // only the request knows its result's type
  private static <T> @Nullable T resultOf(Message reply, ClassLoader loader) throws IOException {
    try {
      if (reply.kind() == Kind.FAILURE) {
        SerializedThrowable cause = InstantiationUtil.deserializeObject(reply.payload(), loader);
        throw new IOException(
            "the request has failed in the control task", cause.deserializeError(loader));
      }
      return InstantiationUtil.deserializeObject(reply.payload(), loader);
    } catch (ClassNotFoundException e) {
      throw new IOException("the control task has answered with an unknown class", e);
    }
  }

  private void send(Message message) {
    synchronized (sending) {
      if (!closed) {
        message.encode().forEachRemaining(piece -> context.sendFeedback(EDGE, 0, piece));
      }
    }
  }
}
