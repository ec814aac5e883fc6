package io.cairn.agent.task;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the input channels of an operator or a sink, record by record, and takes the cut when the
 * barriers of all channels have come.
 */
final class InputHead implements Head {
  private final int task;
  private final Chain chain;
  private final ChainOutputs outputs;
  private final Cutter cutter;
  private final ChainTime time;
  private final Consumer<@Nullable AligningTask> aligning;
  private final List<InputPort<?>> ports = new ArrayList<>();
  private final BarrierAligner aligner;
  private final ElementReader reader = new ElementReader();

  /** Ports with buffers that may be read. */
  private final ArrayDeque<InputPort<?>> ready = new ArrayDeque<>();

  /** For looking ahead. */
  private final ElementReader scout = new ElementReader();

  /** After how many nanoseconds the barriers of a checkpoint overtake, by its id. */
  private SortedMap<Long, Long> overtakeAfter = new TreeMap<>();

  /** When that was said first. */
  private final TreeMap<Long, Long> heardAt = new TreeMap<>();

  private boolean overtaking;

  /** Whether a port that could be read waits, as it is ahead of the others. */
  private boolean anyAhead;

  /** The checkpoint that the job goes on from elsewhere; 0: none. */
  private long haltsAt;

  private @Nullable InputPort<?> current;
  private long now;
  private long alignSinceNanos;
  private long alignBytes;

  /** Whose records these are. */
  record Place(int task, Chain chain, ChainOutputs outputs, ChainTime time, Cutter cutter) {}

  InputHead(
      List<? extends ChainMachine.Input<?>> inputs,
      Consumer<@Nullable AligningTask> aligning,
      Place place) {
    this.task = place.task();
    this.chain = place.chain();
    this.outputs = place.outputs();
    this.cutter = place.cutter();
    this.time = place.time();
    this.aligning = aligning;
    inputs.forEach(input -> ports.add(new InputPort<>(input)));
    this.aligner = new BarrierAligner(ports.size());
  }

  /** A buffer has come. */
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
   * Whether a port waits for the slower ones. What its sender has sent to those too is on its way,
   * with the time, so they get as far. While a barrier is awaited none waits: it may be behind what
   * is not read.
   */
  private boolean isAhead(InputPort<?> port) {
    boolean ahead =
        time.ahead(port.index()) > port.role().aheadMillis()
            && aligner.aligning() == 0
            && aligner.next() == 0;
    anyAhead |= ahead;
    return ahead;
  }

  /** Those are read on that have waited for slower ones, if they have come. */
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
    while (left > 0 && !outputs.isBlocked()) {
      if (current == null) {
        current = ready.poll();
        if (current == null) {
          return false;
        }
        current.begin(reader);
      }
      left = read(current, left);
    }
    return current != null || !ready.isEmpty();
  }

  @Override
  public long restNanos(long atNanos) {
    return ChainMachine.LONGEST_REST_NANOS;
  }

  /**
   * Of the barriers that are awaited only the last is worth waking up for, and the first. In an
   * exchange of all with all there is one from each sender, and each wake-up would take a processor
   * from a sender whose barrier others await.
   */
  @Override
  public int barriersWanted() {
    return aligner.aligning() == 0 ? 1 : ports.size() - aligner.heldChannels();
  }

  /**
   * Reads on in a buffer: to its end, to a barrier that holds the port, or for as long as it may.
   *
   * @return what is left of the budget
   */
  private int read(InputPort<?> port, int budget) throws Exception {
    int left = budget;
    while (reader.hasNext()) {
      if (left == 0 || outputs.isBlocked()) {
        return left;
      }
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
        left = time.isDue() ? 0 : left; // before the next record
      } else if (kind == ElementReader.Kind.PIECE) {
        left -= passPiece(port) ? 1 : 0;
      } else {
        BarrierAligner.Decision decision = barrier(port, reader.barrier());
        if (decision == BarrierAligner.Decision.HOLD) {
          leave(port);
          return left;
        }
        // Time has passed: whoever steps looks at the clock again.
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

  /** Whether the record is whole with it, and was passed on. */
  private <T> boolean passPiece(InputPort<T> port) throws Exception {
    PiecedRecord pieced = port.piece(reader);
    if (pieced == null) {
      return false;
    }
    ByteReader input = pieced.input();
    T record = port.serializer().read(input);
    if (input.remaining() != 0) {
      throw new IOException("the serializer left " + input.remaining() + " bytes of a record");
    }
    chain.times().begin(0);
    port.receiver().record(record);
    chain.times().end();
    chain.blame().check(task);
    return true;
  }

  /** The port is held: the rest of the buffer is read when it is released. */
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
    tellAlignment();
    if (decision == BarrierAligner.Decision.TAKE) {
      List<InFlightRecords> overtaken = new ArrayList<>();
      long bytes = 0;
      for (InputPort<?> each : ports) {
        if (aligner.hasOvertaken(each.index())) {
          each.overtaken(barrier.checkpointId(), scout, overtaken);
        }
      }
      for (InFlightRecords each : overtaken) {
        bytes += each.records().length();
      }
      long nanos = before == 0 ? 0 : now - alignSinceNanos;
      cutter.cut(barrier, new Alignment(nanos, before == 0 ? 0 : alignBytes, bytes), overtaken);
    }
  }

  /**
   * When the time for it has come, a barrier counts that is among what is not read. Where it has
   * not even come, the sender may send on: it waits behind records for which there is no credit.
   */
  @Override
  public void overtake(long atNanos) throws Exception {
    if (overtakeAfter.isEmpty()) {
      overtaking = false;
      return;
    }
    now = atNanos;
    long id = aligner.next();
    overtaking = overtakeInNanos(id, atNanos) == 0;
    if (!overtaking || unreadBytes(id) > InFlightRecords.MAX_BYTES) {
      return;
    }
    if (current != null) {
      current.leave(reader.position());
    }
    for (InputPort<?> port : ports) {
      if (aligner.hasCome(port.index(), id)) {
        continue;
      }
      if (port.role().isBroadcast()) {
        port.hurry();
        continue;
      }
      if (!port.holdsBarrier(id, scout)) {
        port.hurry();
        continue;
      }
      long before = aligner.aligning();
      BarrierAligner.Decision decision = aligner.overtakes(port.index(), id);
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
  public long overtakeInNanos(long atNanos) {
    return overtaking || overtakeAfter.isEmpty()
        ? ChainMachine.LONGEST_REST_NANOS
        : overtakeInNanos(aligner.next(), atNanos);
  }

  private long overtakeInNanos(long checkpointId, long atNanos) {
    Long after = overtakeAfter.get(checkpointId);
    return after == null
        ? ChainMachine.LONGEST_REST_NANOS
        : Math.max(0, heardAt.getOrDefault(checkpointId, atNanos) + after - atNanos);
  }

  @Override
  public boolean haltsAt(long checkpointId) {
    return checkpointId == haltsAt;
  }

  @Override
  public boolean isOvertaking() {
    return overtaking;
  }

  @Override
  public void obey(Control control, long atNanos) {
    for (Barrier barrier : control.triggers()) {
      haltsAt = barrier.halts() ? barrier.checkpointId() : haltsAt;
    }
    overtakeAfter = control.overtaking();
    heardAt.keySet().retainAll(overtakeAfter.keySet());
    overtakeAfter.keySet().forEach(id -> heardAt.putIfAbsent(id, atNanos));
    long before = aligner.aligning();
    aligner.view(control.view());
    if (aligner.aligning() != before) {
      release();
      tellAlignment();
    }
    catchUp();
  }

  /** For whoever looks from outside. */
  private void tellAlignment() {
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

  /** What was held is read on. */
  private void release() {
    ports.forEach(this::queue);
  }
}
