package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.AlignmentTimeouts;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.BarrierAligner;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.ElementReader;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.exchange.PiecedRecord;
import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the input channels of an operator chain and passes the records to its first task. When a
 * checkpoint's barrier has arrived on all channels, it makes the chain take its snapshots. {@link
 * BarrierAligner} has the rules for aligned and unaligned checkpoints.
 *
 * <p>Each input channel has a <em>port</em>, which queues the channel's unread buffers. A port is
 * <em>held</em> when its barrier has been read and the task waits for the barriers of the other
 * ports. A port is <em>paused</em> when its watermark is too far ahead of the other ports'
 * watermarks. In both cases the port is not read.
 */
final class InputHead implements Head {
  private final int task;
  private final Chain chain;
  private final ChainOutputs outputs;
  private final ChainSnapshots snapshots;
  private final ChainTime time;
  private final Consumer<@Nullable AligningTask> aligning;
  private final List<InputPort<?>> ports = new ArrayList<>();
  private final BarrierAligner aligner;
  private final ElementReader reader = new ElementReader();

  /** The ports that have unread buffers and wait for their turn. */
  private final ArrayDeque<InputPort<?>> ready = new ArrayDeque<>();

  /** A second reader, which searches the queued buffers for barriers without consuming them. */
  private final ElementReader lookahead = new ElementReader();

  private final AlignmentTimeouts alignmentTimeouts = new AlignmentTimeouts();

  private final TaskCode code;
  private final boolean staysAligned;

  /** Whether reading has stopped before a checkpoint's last barrier until the open calls end. */
  private boolean awaitsCalls;

  private boolean unaligned;
  private boolean draining;

  /** Whether a port may be paused because its watermark is too far ahead of the others. */
  private boolean anyAhead;

  /** The checkpoint at which the chain stops processing, or 0 if there is none. */
  private long haltsAt;

  private @Nullable InputPort<?> current;
  private long now;
  private long alignSinceNanos;
  private long alignBytes;

  /**
   * The parts of the chain that a {@link Head} works with.
   *
   * @param task the job-wide number of the chain's first task
   */
  record Place(
      int task, Chain chain, ChainOutputs outputs, ChainTime time, ChainSnapshots snapshots) {}

  InputHead(
      List<? extends ChainMachine.Input<?>> inputs,
      Consumer<@Nullable AligningTask> aligning,
      TaskCode code,
      Place place) {
    this.code = code;
    this.staysAligned = inputs.stream().anyMatch(input -> input.role().staysAligned());
    this.task = place.task();
    this.chain = place.chain();
    this.outputs = place.outputs();
    this.snapshots = place.snapshots();
    this.time = place.time();
    this.aligning = aligning;
    inputs.forEach(input -> ports.add(new InputPort<>(input)));
    this.aligner = new BarrierAligner(ports.size());
  }

  /** Queues a buffer that has arrived on the channel with this port. */
  void arrived(int port, ChannelBuffer buffer) {
    InputPort<?> to = ports.get(port);
    to.add(buffer);
    queue(to);
  }

  private void queue(InputPort<?> port) {
    if (port != current && !aligner.isHeld(port.index()) && !isAhead(port) && port.queue()) {
      ready.add(port);
    }
  }

  /**
   * Returns whether a port must pause because its watermark is too far ahead of the others
   * (watermark alignment).
   *
   * <p>A pause cannot cause a deadlock. The paused port's sender has sent the same watermark on its
   * other channels, including those that lead to the slower inputs, so those inputs can catch up.
   * No port pauses while the task expects a barrier, because the barrier may be queued behind the
   * unread records. Nor does one pause while the job is drained, because the slower inputs have
   * stopped, and the faster source may need buffer space to return from its last poll.
   */
  private boolean isAhead(InputPort<?> port) {
    boolean ahead =
        time.ahead(port.index()) > port.role().aheadMillis()
            && aligner.aligning() == 0
            && aligner.next() == 0
            && !draining;
    anyAhead |= ahead;
    return ahead;
  }

  /** Resumes the paused ports whose watermarks are no longer too far ahead. */
  private void catchUp() {
    if (anyAhead) {
      anyAhead = false;
      release();
    }
  }

  @Override
  public boolean work(long atNanos, int budget) throws Exception {
    now = atNanos;
    int left = budget;
    awaitsCalls &= code.hasOrderedCalls();
    while (left > 0 && !outputs.isBlocked() && !awaitsCalls) {
      if (current == null) {
        current = ready.poll();
        if (current == null) {
          return false;
        }
        current.begin(reader);
      }
      left = read(current, left);
    }
    return !awaitsCalls && (current != null || !ready.isEmpty());
  }

  @Override
  public long restNanos(long atNanos) {
    return awaitsCalls && !code.hasOrderedCalls() ? 0 : ChainMachine.LONGEST_REST_NANOS;
  }

  /**
   * Returns how many barriers must arrive before the chain's thread is woken. That is 1 before an
   * alignment has begun. During an alignment, it is the number of missing barriers. So only the
   * first and the last barrier wake the chain. In an all-to-all exchange every sender sends a
   * barrier, and each needless wake-up would take processor time from the senders that have yet to
   * send theirs.
   */
  @Override
  public int barriersWanted() {
    return aligner.aligning() == 0 ? 1 : ports.size() - aligner.heldChannels();
  }

  /**
   * Continues to read a port's current buffer. Reading stops at the end of the buffer, or at a
   * barrier that makes the port held. It also stops when {@code budget} records have been
   * processed, or when the output is blocked.
   *
   * @return the remaining budget
   */
  private int read(InputPort<?> port, int budget) throws Exception {
    int left = budget;
    while (reader.hasNext()) {
      if (left == 0 || outputs.isBlocked()) {
        return left;
      }
      int position = reader.position();
      ElementReader.Kind kind = reader.next();
      if (kind == ElementReader.Kind.RECORD) {
        pass(port);
        left--;
      } else if (kind == ElementReader.Kind.TIME || kind == ElementReader.Kind.IDLE) {
        if (kind == ElementReader.Kind.TIME) {
          time.arrived(port.index(), reader.time(), reader.idlenessAfterTime());
        } else {
          time.idle(port.index(), reader.time());
        }
        catchUp();
        left = time.isDue() ? 0 : left; // Due timers must fire before the next record.
      } else if (kind == ElementReader.Kind.PIECE) {
        left -= passPiece(port) ? 1 : 0;
      } else if (staysAligned
          && aligner.heldChannels() == ports.size() - 1
          && code.hasOrderedCalls()) {
        awaitsCalls = true;
        port.leave(position);
        port.begin(reader);
        return left;
      } else {
        BarrierAligner.Decision decision = barrier(port, reader.barrier());
        if (decision == BarrierAligner.Decision.HOLD) {
          leave(port);
          return left;
        }
        // A snapshot takes time. So no more records are read in this call, and the caller reads the
        // clock again.
        left = decision == BarrierAligner.Decision.TAKE ? 0 : left;
      }
    }
    current = null;
    port.end();
    queue(port);
    return left;
  }

  private <T> void pass(InputPort<T> port) throws Exception {
    T record = port.serializer().read(reader.input());
    if (aligner.aligning() != 0) {
      alignBytes += reader.recordBytes();
    }
    reader.endRecord();
    chain.times().begin(0);
    port.receiver().record(record);
    chain.times().end();
    chain.blame().check(task);
  }

  /**
   * Reads one piece of a large record. If that completes the record, processes it and returns true.
   */
  private <T> boolean passPiece(InputPort<T> port) throws Exception {
    PiecedRecord pieced = port.piece(reader);
    if (pieced == null) {
      return false;
    }
    ByteReader input = pieced.input();
    T record = port.serializer().read(input);
    if (input.remaining() != 0) {
      throw new IOException(
          "the serializer left " + input.remaining() + " bytes of a record unread");
    }
    chain.times().begin(0);
    port.receiver().record(record);
    chain.times().end();
    chain.blame().check(task);
    return true;
  }

  /** Stops reading a port that is now held. The rest of its buffer is read after the alignment. */
  private void leave(InputPort<?> port) {
    current = null;
    if (reader.hasNext()) {
      port.leave(reader.position());
    } else {
      port.end();
    }
  }

  private BarrierAligner.Decision barrier(InputPort<?> port, Barrier barrier) throws Exception {
    long before = aligner.aligning();
    BarrierAligner.Decision decision = aligner.barrier(port.index(), barrier.checkpointId());
    decided(decision, before, barrier);
    return decision;
  }

  private void decided(BarrierAligner.Decision decision, long before, Barrier barrier)
      throws Exception {
    if (aligner.aligning() != before) {
      release();
    }
    if (decision == BarrierAligner.Decision.HOLD && before != barrier.checkpointId()) {
      alignSinceNanos = now;
      alignBytes = 0;
    }
    reportAlignment();
    if (decision == BarrierAligner.Decision.TAKE) {
      List<InFlightRecords> inFlight = new ArrayList<>();
      long bytes = 0;
      for (InputPort<?> each : ports) {
        if (aligner.hasInFlightRecords(each.index())) {
          each.copyInFlightRecords(barrier.checkpointId(), lookahead, inFlight);
        }
      }
      for (InFlightRecords each : inFlight) {
        bytes += each.records().length();
      }
      long nanos = before == 0 ? 0 : now - alignSinceNanos;
      snapshots.cut(barrier, new Alignment(nanos, before == 0 ? 0 : alignBytes, bytes), inFlight);
    }
  }

  /**
   * Searches the unread buffers for the next checkpoint's barriers, once its alignment has timed
   * out. The snapshot is taken when every channel's barrier has been read or found.
   *
   * <p>A barrier that has not arrived may be waiting at the sender, behind records that cannot be
   * sent for lack of credit. Such a sender gets extra credit. Broadcast channels are not searched,
   * because their barriers are always aligned.
   */
  @Override
  public void tryUnalignedSnapshot(long atNanos) throws Exception {
    if (alignmentTimeouts.isEmpty()) {
      unaligned = false;
      return;
    }
    now = atNanos;
    long id = aligner.next();
    unaligned = alignmentTimeoutInNanos(id, atNanos) == 0;
    if (!unaligned || unreadBytes(id) > InFlightRecords.MAX_BYTES) {
      return;
    }
    if (current != null) {
      current.leave(reader.position());
    }
    for (InputPort<?> port : ports) {
      if (aligner.hasArrived(port.index(), id)) {
        continue;
      }
      if (port.role().isBroadcast()) {
        port.hurry();
        continue;
      }
      if (!port.holdsBarrier(id, lookahead)) {
        port.hurry();
        continue;
      }
      long before = aligner.aligning();
      BarrierAligner.Decision decision = aligner.unalignedBarrier(port.index(), id);
      decided(decision, before, new Barrier(id, false));
      if (decision != BarrierAligner.Decision.HOLD) {
        return;
      }
    }
  }

  private long unreadBytes(long id) {
    long bytes = 0;
    for (InputPort<?> port : ports) {
      bytes += aligner.aligning() == id && aligner.isHeld(port.index()) ? 0 : port.bytes();
    }
    return bytes;
  }

  @Override
  public long alignmentTimeoutInNanos(long atNanos) {
    return unaligned || alignmentTimeouts.isEmpty()
        ? ChainMachine.LONGEST_REST_NANOS
        : alignmentTimeoutInNanos(aligner.next(), atNanos);
  }

  private long alignmentTimeoutInNanos(long checkpointId, long atNanos) {
    return alignmentTimeouts.remainingNanos(checkpointId, atNanos, ChainMachine.LONGEST_REST_NANOS);
  }

  @Override
  public boolean haltsAt(long checkpointId) {
    return checkpointId == haltsAt;
  }

  @Override
  public boolean isUnaligned() {
    return unaligned;
  }

  @Override
  public void obey(Control control, long atNanos) {
    for (Barrier barrier : control.triggers()) {
      haltsAt = barrier.halts() ? barrier.checkpointId() : haltsAt;
    }
    draining = control.draining();
    if (!staysAligned) {
      alignmentTimeouts.update(control.alignmentTimeouts(), atNanos);
    }
    long before = aligner.aligning();
    aligner.view(control.view());
    if (aligner.aligning() != before) {
      release();
      reportAlignment();
    }
    catchUp();
  }

  /** Reports the progress of the alignment for monitoring. */
  private void reportAlignment() {
    if (aligner.aligning() == 0) {
      aligning.accept(null);
      return;
    }
    aligning.accept(
        new AligningTask(
            task,
            aligner.aligning(),
            aligner.heldChannels(),
            ports.size(),
            ports.get(aligner.firstAwaited()).sender()));
  }

  /** Queues every port that has unread buffers and is no longer held or paused. */
  private void release() {
    ports.forEach(this::queue);
  }
}
