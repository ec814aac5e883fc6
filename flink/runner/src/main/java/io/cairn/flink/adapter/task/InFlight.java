package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareInFlight;
import io.cairn.api.bare.ByteRange;
import io.cairn.flink.adapter.control.ControlClient;
import io.cairn.flink.adapter.control.InFlightLoss;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.streaming.api.graph.StreamEdge;
import org.apache.flink.streaming.runtime.streamrecord.StreamElement;
import org.jspecify.annotations.Nullable;

/**
 * Stores the in-flight elements of an unaligned checkpoint, and processes them after a restore.
 * Only the task's thread may use this class.
 *
 * <p>Records are stored as they are. A channel's watermark means nothing at another parallelism, so
 * only the watermark that each input has at the barrier is stored. It follows all restored records.
 * The ends of channels are not stored, because finished senders repeat them.
 */
final class InFlight implements BareInFlight {
  private final Wiring wiring;
  private final UnaryOperator<Exception> reported;
  private final List<InFlightGate> gates = new ArrayList<>();
  private List<List<byte[]>> restored = List.of();
  private BareInFlight.Backlog backlog = BareInFlight.Backlog.NONE;
  private @Nullable OpenChain chain;

  /** As on Flink, one edge that must stay aligned keeps all inputs of its operator aligned. */
  private boolean unaligned;

  /** {@code reported} prepares an exception of the operators for leaving the subtask. */
  InFlight(Wiring wiring, UnaryOperator<Exception> reported) {
    this.wiring = wiring;
    this.reported = reported;
  }

  @Override
  public boolean isEnabled() {
    return wiring.plan().isUnaligned();
  }

  @Override
  public boolean isUrgent(int inputEdge) {
    return inputEdge == ControlClient.EDGE;
  }

  /** What follows the end of data belongs to the last commits, which must precede the barrier. */
  @Override
  public boolean allowsUnaligned(int inputEdge) {
    return unaligned
        && !isUrgent(inputEdge)
        && !inputs().portOf(Wiring.gateOf(inputEdge)).hasEnded();
  }

  private NetworkInputs inputs() {
    return Objects.requireNonNull(Objects.requireNonNull(chain).inputs());
  }

  @Override
  public void restore(List<List<byte[]>> batches) {
    restored = batches;
    backlog = batches.isEmpty() ? BareInFlight.Backlog.NONE : BareInFlight.Backlog.WAITING;
  }

  /**
   * Takes over the restored records, or fails before any of them is processed.
   *
   * @param opened the operators, or null if they had been closed before the restored checkpoint
   */
  void opened(@Nullable OpenChain opened) throws IOException {
    if (opened != null && opened.inputs() != null && (isEnabled() || !restored.isEmpty())) {
      chain = opened;
      ClassLoader loader = opened.environment().getUserCodeClassLoader().asClassLoader();
      StreamConfig config = opened.task().getConfiguration();
      for (StreamEdge edge : config.getInPhysicalEdges(loader)) {
        gates.add(new InFlightGate(gates.size(), edge, config, wiring, loader));
      }
      unaligned = gates.stream().allMatch(InFlightGate::mayBeUnaligned);
    }
    Set<String> losses = new TreeSet<>();
    for (List<byte[]> batch : restored) {
      adopt(InFlightHeader.decode(batch.get(0)), batch.subList(1, batch.size()))
          .ifPresent(losses::add);
    }
    losses.forEach(why -> InFlightLoss.requireConsent(wiring.context(), wiring.vertex().id(), why));
    backlog =
        restored.isEmpty() || gates.isEmpty()
            ? BareInFlight.Backlog.NONE
            : BareInFlight.Backlog.READY;
    restored = List.of();
  }

  private Optional<String> adopt(InFlightHeader header, List<byte[]> records) throws IOException {
    // The edges of a union may have changed their order.
    for (int i = 0; i < gates.size(); i++) {
      InFlightGate gate = gates.get((header.gate() + i) % gates.size());
      if (gate.fits(header)) {
        // Other code may read other sources, for which the watermark does not hold.
        if (wiring.context().restoredJob().isEmpty()) {
          gate.watermarkMillis = Math.max(gate.watermarkMillis, header.watermarkMillis());
        }
        return records.isEmpty() ? Optional.empty() : gate.adopt(header, records);
      }
    }
    return records.isEmpty()
        ? Optional.empty()
        : Optional.of("their receiver or their partitioning has changed");
  }

  void closed() {
    chain = null;
    unaligned = false;
    gates.clear();
  }

  @Override
  public BareInFlight.Backlog backlog() {
    return backlog;
  }

  @Override
  public void replay() throws Exception {
    try {
      Objects.requireNonNull(chain).beforeMessage(true);
      if (!replayRecord() && !replayWatermark()) {
        backlog = BareInFlight.Backlog.NONE;
      }
    } catch (Exception e) {
      throw reported.apply(e);
    }
  }

  private boolean replayRecord() throws Exception {
    for (int gate = 0; gate < gates.size(); gate++) {
      byte[] record = gates.get(gate).backlog.poll();
      if (record != null) {
        inputs().receive(gate, 0, record, 0, record.length);
        return true;
      }
    }
    return false;
  }

  private boolean replayWatermark() throws Exception {
    for (int gate = 0; gate < gates.size(); gate++) {
      long millis = gates.get(gate).watermarkMillis;
      if (millis != Long.MIN_VALUE) {
        gates.get(gate).watermarkMillis = Long.MIN_VALUE;
        inputs().advance(gate, millis);
        return true;
      }
    }
    return false;
  }

  @Override
  public Map<Integer, List<ByteRange>> snapshot(List<BareInFlight.Message> unread)
      throws Exception {
    Map<Integer, List<ByteRange>> batches = new TreeMap<>();
    if (unread.isEmpty() && backlog == BareInFlight.Backlog.NONE) {
      return batches;
    }
    List<List<ByteRange>> records = new ArrayList<>();
    for (InFlightGate gate : gates) {
      records.add(new ArrayList<>(gate.backlog.stream().map(InFlight::whole).toList()));
    }
    Map<InputPort, ChannelWatermarks> watermarks = new HashMap<>();
    for (BareInFlight.Message message : unread) {
      byte tag = message.bytes().array()[message.bytes().offset()];
      if (EndMessage.isRecord(tag)) {
        records.get(Wiring.gateOf(message.inputEdge())).add(message.bytes());
      } else if (tag >= 0) {
        foresee(message, watermarks);
      }
    }
    boolean needed = false;
    for (int gate = 0; gate < gates.size(); gate++) {
      InputPort port = inputs().portOf(gate);
      long millis =
          Math.max(
              gates.get(gate).watermarkMillis,
              watermarks.getOrDefault(port, port.channelWatermarks()).lowestMillis());
      List<ByteRange> batch = records.get(gate);
      needed |= !batch.isEmpty() || millis > port.watermarkMillis();
      batch.add(0, whole(gates.get(gate).header(millis).encode()));
      batches.put(Wiring.inputEdgeOf(gate), batch);
    }
    return needed ? batches : Map.of();
  }

  /** Applies an element that is not a record to a copy of its input's watermarks. */
  private void foresee(BareInFlight.Message message, Map<InputPort, ChannelWatermarks> copies)
      throws Exception {
    int gate = Wiring.gateOf(message.inputEdge());
    int channel = inputs().channelOf(gate, message.sender());
    InputPort port = inputs().portOf(gate);
    ChannelWatermarks copy = copies.computeIfAbsent(port, any -> port.channelWatermarks().copy());
    ByteRange bytes = message.bytes();
    StreamElement element =
        port.deserialize(new DataInputDeserializer(bytes.array(), bytes.offset(), bytes.length()));
    if (element.isWatermark()) {
      copy.advance(channel, element.asWatermark().getTimestamp());
    } else if (element.isWatermarkStatus()) {
      copy.setIdle(channel, element.asWatermarkStatus().isIdle());
    }
  }

  private static ByteRange whole(byte[] bytes) {
    return new ByteRange().set(bytes, 0, bytes.length);
  }
}
