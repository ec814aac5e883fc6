package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.Control;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.AlignmentTimeouts;
import io.cairn.agent.task.exchange.BarrierAligner;
import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.Elements;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.api.bare.BareInFlight;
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
 * <p>If the operator allows it, a barrier passes the unread messages once its alignment has timed
 * out, by the same rules as in an operator chain; see {@link BarrierAligner}.
 */
final class BareInputs {
  private final int task;
  private final Chain chain;
  private final BareCutter snapshots;
  private final Consumer<@Nullable AligningTask> aligning;
  private final List<BarePort> ports = new ArrayList<>();
  private final BarrierAligner aligner;
  private final ElementReader reader = new ElementReader();

  /** The ports that have unread buffers and wait for their turn. */
  private final ArrayDeque<BarePort> ready = new ArrayDeque<>();

  /** The port whose first buffer is being read, or null if there is none. */
  private @Nullable BarePort current;

  private long alignSinceNanos;
  private long alignBytes;

  private final BareBacklog backlog;
  private final AlignmentTimeouts timeouts = new AlignmentTimeouts();
  private final ElementReader lookahead = new ElementReader();

  /** The ports that are read even while the task is blocked, or has a backlog. */
  private List<BarePort> urgent = List.of();

  /**
   * The running checkpoint from which the job will restart, if it holds messages that are still
   * unread here. Otherwise 0. Those messages are left to the next attempt.
   */
  private long haltedAt;

  /** Takes the task's snapshot when a barrier has arrived on all channels. */
  interface BareCutter {
    void cut(long checkpointId, BarrierKind kind, Alignment alignment) throws Exception;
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
      BareBacklog backlog,
      BareCutter snapshots,
      Consumer<@Nullable AligningTask> aligning) {
    this.task = edges.task();
    this.chain = chain;
    this.backlog = backlog;
    this.snapshots = snapshots;
    this.aligning = aligning;
    for (InputChannel channel : channels) {
      ports.add(new BarePort(channel, edges.inputEdge(channel.key()), edges.sender(channel.key())));
    }
    this.aligner = new BarrierAligner(ports.size());
  }

  /** Gives the restored in-flight messages to an operator that has just been opened. */
  void restore(BareOperator operator) throws Exception {
    backlog.restore(operator);
    urgent = ports.stream().filter(port -> backlog.isUrgent(port.edge)).toList();
  }

  /** Returns the number of channels. */
  int size() {
    return ports.size();
  }

  void arrived(int port, ChannelBuffer buffer) {
    BarePort to = ports.get(port);
    to.add(buffer);
    queue(to);
  }

  private void queue(BarePort port) {
    if (port != current && !port.queued && isReadable(port)) {
      port.queued = true;
      ready.add(port);
    }
  }

  private boolean isReadable(BarePort port) {
    return !port.isEmpty() && !aligner.isHeld(port.index());
  }

  /** Returns whether {@link #read} has something to pass to the operator. */
  boolean hasMore() {
    BareInFlight.Backlog restored = backlog.status();
    boolean queued = current != null || !ready.isEmpty();
    return haltedAt == 0
        && (restored == BareInFlight.Backlog.READY
            || (restored == BareInFlight.Backlog.NONE && queued));
  }

  /**
   * Passes at most {@code budget} messages to the operator. Reading also stops after a snapshot,
   * when the operator has no room, and when the task must pause. Returns the part of the budget
   * that was used.
   */
  int read(BareOperator operator, BooleanSupplier pauses, int budget, long now) throws Exception {
    int left = budget;
    while (left > 0 && hasMore() && !pauses.getAsBoolean() && operator.room() > 0) {
      if (backlog.status() == BareInFlight.Backlog.NONE) {
        left = readElement(operator, current == null ? begin(ready.element()) : current, left, now);
      } else {
        chain.times().begin(0);
        backlog.replay();
        chain.blame().check(task);
        left--;
      }
    }
    return budget - left;
  }

  /** Reads one element of the current port, and returns the remaining budget. */
  private int readElement(BareOperator operator, BarePort port, int budget, long now)
      throws Exception {
    int left = budget;
    boolean held = false;
    switch (reader.next()) {
      case RECORD -> {
        int offset = reader.position();
        int length = reader.recordBytes();
        reader.skipRecord();
        pass(operator, port, reader.bytes(), offset, length);
        left--;
      }
      case PIECE -> {
        byte[] whole = port.piece(reader);
        if (whole != null) {
          pass(operator, port, whole, 0, whole.length);
          left--;
        }
      }
      case BARRIER -> {
        BarrierAligner.Decision decision = marker(port, now);
        held = decision == BarrierAligner.Decision.HOLD;
        left = decision == BarrierAligner.Decision.TAKE ? 0 : left;
      }
      default -> throw new IOException(port.channel.key() + " carries a watermark");
    }
    if (held || !reader.hasNext()) {
      leave();
    }
    return left;
  }

  private BarePort begin(BarePort port) {
    ready.remove(port);
    port.queued = false;
    port.begin(reader);
    current = port;
    return port;
  }

  /** Stops reading the current port, if there is one. */
  private void leave() {
    BarePort port = current;
    if (port != null) {
      current = null;
      port.advanceTo(reader);
      queue(port);
    }
  }

  /**
   * Reads the urgent ports, and makes a checkpoint unaligned if that is due. The task may be
   * blocked.
   */
  void readAhead(BareOperator operator, long now) throws Exception {
    for (BarePort port : urgent) {
      while (haltedAt == 0 && isReadable(port) && operator.room() > 0) {
        leave();
        var unused = readElement(operator, begin(port), 1, now);
      }
    }
    if (haltedAt == 0 && unalignedInNanos(now) == 0 && operator.room() > 0) {
      goUnaligned(aligner.next(), now);
    }
  }

  /** Returns the time until the next checkpoint becomes unaligned, which is 0 if it has. */
  long unalignedInNanos(long now) {
    return timeouts.isEmpty()
        ? Long.MAX_VALUE
        : timeouts.remainingNanos(aligner.next(), now, Long.MAX_VALUE);
  }

  /** Returns the checkpoint whose barriers may now pass the messages of all ports, or 0. */
  long unalignedCheckpoint(long now) {
    boolean isDue =
        unalignedInNanos(now) == 0
            && ports.stream()
                .allMatch(port -> urgent.contains(port) || backlog.allowsUnaligned(port.edge));
    return isDue ? aligner.next() : 0;
  }

  /** Returns whether the task has yet to take its snapshot for a running checkpoint. */
  boolean awaitsBarrier() {
    return aligner.next() != 0;
  }

  /** A barrier that is not found may wait at its sender, which then gets extra credit. */
  private void goUnaligned(long checkpointId, long now) throws Exception {
    if (current != null) {
      current.advanceTo(reader);
    }
    long unread = 0;
    for (BarePort port : ports) {
      unread += aligner.isHeld(port.index()) ? 0 : port.unreadBytes();
    }
    for (BarePort port : ports) {
      if (aligner.hasArrived(port.index(), checkpointId)) {
        continue;
      }
      boolean unaligned = unread <= InFlightRecords.MAX_BYTES && backlog.allowsUnaligned(port.edge);
      BarrierKind kind = port.findBarrier(checkpointId, unaligned, lookahead);
      if (kind != null) {
        long before = aligner.aligning();
        BarrierAligner.Decision decision = aligner.unalignedBarrier(port.index(), checkpointId);
        decided(decision, before, checkpointId, kind, now);
        if (decision != BarrierAligner.Decision.HOLD) {
          return;
        }
      } else if (unaligned) {
        port.channel.wakeSender();
      }
    }
  }

  private void pass(BareOperator operator, BarePort port, byte[] bytes, int offset, int length)
      throws Exception {
    alignBytes += length;
    chain.times().begin(0);
    operator.receive(port.edge, port.sender, bytes, offset, length);
    chain.blame().check(task);
  }

  /** Reads a barrier or a finish marker. */
  private BarrierAligner.Decision marker(BarePort port, long now) throws Exception {
    long id = reader.barrier().checkpointId();
    byte type = reader.lastType();
    if (type == Elements.FINISHED) {
      port.finished = Math.max(port.finished, id);
      return BarrierAligner.Decision.IGNORE;
    }
    long before = aligner.aligning();
    BarrierAligner.Decision decision = aligner.barrier(port.index(), id);
    decided(decision, before, id, Elements.kindOf(type), now);
    return decision;
  }

  private void decided(
      BarrierAligner.Decision decision, long before, long id, BarrierKind kind, long now)
      throws Exception {
    if (decision != BarrierAligner.Decision.IGNORE && before != id) {
      alignSinceNanos = now;
      alignBytes = 0;
    }
    alignmentChanged(before);
    if (decision == BarrierAligner.Decision.TAKE) {
      List<BareInFlight.Message> unread = new ArrayList<>();
      for (BarePort port : ports) {
        if (aligner.hasInFlightRecords(port.index())) {
          port.addInFlight(id, lookahead, unread);
        }
      }
      long stored = backlog.keep(unread);
      haltedAt = kind == BarrierKind.SUSPEND && (stored > 0 || !unread.isEmpty()) ? id : 0;
      snapshots.cut(id, kind, new Alignment(now - alignSinceNanos, alignBytes, stored));
    }
  }

  /**
   * Starts the timeouts of new checkpoints, and abandons the alignment if its checkpoint is over.
   */
  void obey(Control control, long now) {
    if (backlog.isEnabled()) {
      timeouts.update(control.alignmentTimeouts(), now);
    }
    haltedAt = control.view().isOver(haltedAt) ? 0 : haltedAt;
    long before = aligner.aligning();
    aligner.view(control.view());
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
