package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.BarrierAligner;
import io.cairn.agent.task.exchange.CheckpointView;
import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.agent.task.exchange.PiecedRecord;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BarrierKind;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the forward input channels of a bare operator's task, one buffer of each channel in turn,
 * and aligns their barriers. The operator reads each message in the buffer in which it has arrived.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators. Forward channels carry the
 * ordinary messages and the barriers downstream.
 */
final class BareInputs {
  private final int task;
  private final Chain chain;
  private final BareCutter cutter;
  private final Consumer<@Nullable AligningTask> aligning;
  private final List<Port> ports = new ArrayList<>();
  private final BarrierAligner aligner;
  private final ElementReader reader = new ElementReader();

  /** The ports that have unread buffers and wait for their turn. */
  private final ArrayDeque<Port> ready = new ArrayDeque<>();

  /** The port whose first buffer is being read, or null if there is none. */
  private @Nullable Port current;

  private long alignSinceNanos;
  private long alignBytes;

  /** Takes the task's snapshot when a barrier has arrived on all channels. */
  interface BareCutter {
    void cut(long checkpointId, BarrierKind kind, Alignment alignment) throws Exception;
  }

  /** One input channel with its unread buffers. */
  private static final class Port {
    private final InputChannel channel;
    private final int edge;
    private final int sender;
    private final ArrayDeque<ChannelBuffer> buffers = new ArrayDeque<>(2);

    /** The offset at which reading continues in the first buffer. */
    private int position;

    /** Whether the port is in the queue of ready ports. */
    private boolean queued;

    private @Nullable PiecedRecord pieced;

    /**
     * The highest checkpoint id in a finish marker from the sender. That marker says that the
     * sender has done all that the checkpoint requires.
     */
    private long finished;

    Port(InputChannel channel, int edge, int sender) {
      this.channel = channel;
      this.edge = edge;
      this.sender = sender;
    }
  }

  /**
   * Creates the inputs of a task.
   *
   * @param channels the forward channels, in the order of their ports
   */
  BareInputs(
      BareEdges edges,
      List<InputChannel> channels,
      Chain chain,
      BareCutter cutter,
      Consumer<@Nullable AligningTask> aligning) {
    this.task = edges.task();
    this.chain = chain;
    this.cutter = cutter;
    this.aligning = aligning;
    for (InputChannel channel : channels) {
      ports.add(new Port(channel, edges.inputEdge(channel.key()), edges.sender(channel.key())));
    }
    this.aligner = new BarrierAligner(ports.size());
  }

  /** Returns the number of channels. */
  int size() {
    return ports.size();
  }

  void arrived(int port, ChannelBuffer buffer) {
    Port to = ports.get(port);
    to.buffers.add(buffer);
    queue(to);
  }

  private void queue(Port port) {
    if (port != current
        && !port.queued
        && !port.buffers.isEmpty()
        && !aligner.isHeld(port.channel.port())) {
      port.queued = true;
      ready.add(port);
    }
  }

  /** Returns whether a channel that is not blocked by barrier alignment has unread buffers. */
  boolean hasMore() {
    return current != null || !ready.isEmpty();
  }

  /**
   * Passes at most {@code budget} messages to the operator. Reading also stops after a snapshot,
   * when the operator has no room, and when the task is blocked.
   */
  void read(BareOperator operator, BooleanSupplier blocked, int budget, long now) throws Exception {
    int left = budget;
    while (left > 0 && hasMore() && !blocked.getAsBoolean() && operator.room() > 0) {
      Port port = current == null ? begin() : current;
      boolean held = false;
      switch (reader.next()) {
        case RECORD -> {
          int offset = reader.position();
          int length = reader.recordBytes();
          reader.skipRecord();
          pass(operator, port, reader.bytes(), offset, length);
          left--;
        }
        case PIECE -> left -= passPiece(operator, port) ? 1 : 0;
        case BARRIER -> {
          BarrierAligner.Decision decision = marker(port, now);
          held = decision == BarrierAligner.Decision.HOLD;
          left = decision == BarrierAligner.Decision.TAKE ? 0 : left;
        }
        default -> throw new IOException(port.channel.key() + " carries a watermark");
      }
      if (held || !reader.hasNext()) {
        leave(port);
      }
    }
  }

  private Port begin() {
    Port port = ready.remove();
    port.queued = false;
    reader.start(port.buffers.getFirst(), port.position);
    current = port;
    return port;
  }

  /** Stops reading a port. If its first buffer has been read, the sender gets its credit back. */
  private void leave(Port port) {
    current = null;
    port.position = reader.hasNext() ? reader.position() : 0;
    if (!reader.hasNext()) {
      port.buffers.removeFirst();
      port.channel.release();
    }
    queue(port);
  }

  private void pass(BareOperator operator, Port port, byte[] bytes, int offset, int length)
      throws Exception {
    alignBytes += length;
    chain.times().begin(0);
    operator.receive(port.edge, port.sender, bytes, offset, length);
    chain.blame().check(task);
  }

  /**
   * Reads one piece of a large message. If the message is then complete, this method passes the
   * message to the operator and returns true.
   */
  private boolean passPiece(BareOperator operator, Port port) throws Exception {
    PiecedRecord message = reader.piece(port.pieced);
    port.pieced = message.isWhole() ? null : message;
    if (message.isWhole()) {
      pass(operator, port, message.bytes(), 0, message.bytes().length);
    }
    return message.isWhole();
  }

  /** Reads a barrier or a finish marker. */
  private BarrierAligner.Decision marker(Port port, long now) throws Exception {
    long id = reader.barrier().checkpointId();
    byte type = reader.lastType();
    if (type == Elements.FINISHED) {
      port.finished = Math.max(port.finished, id);
      return BarrierAligner.Decision.IGNORE;
    }
    long before = aligner.aligning();
    BarrierAligner.Decision decision = aligner.barrier(port.channel.port(), id);
    if (decision != BarrierAligner.Decision.IGNORE && before != id) {
      alignSinceNanos = now;
      alignBytes = 0;
    }
    alignmentChanged(before);
    if (decision == BarrierAligner.Decision.TAKE) {
      cutter.cut(id, Elements.kindOf(type), new Alignment(now - alignSinceNanos, alignBytes, 0));
    }
    return decision;
  }

  /** Abandons the alignment if its checkpoint is over. */
  void view(CheckpointView view) {
    long before = aligner.aligning();
    aligner.view(view);
    alignmentChanged(before);
  }

  private void alignmentChanged(long before) {
    long id = aligner.aligning();
    if (id != before) {
      ports.forEach(this::queue);
    }
    aligning.accept(
        id == 0
            ? null
            : new AligningTask(
                task,
                id,
                aligner.heldChannels(),
                ports.size(),
                ports.get(aligner.firstAwaited()).channel.key().fromTask()));
  }

  /** Returns whether all senders have finished what this checkpoint requires. */
  boolean areFinished(long checkpointId) {
    return ports.stream().allMatch(port -> port.finished >= checkpointId);
  }
}
