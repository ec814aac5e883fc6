package io.cairn.flink.differential;

import java.util.HashSet;
import java.util.Set;
import org.apache.flink.api.common.operators.MailboxExecutor;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.BoundedOneInput;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.watermark.Watermark;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;

/** Passes its records on, and checks the order in which the engine calls it. */
@SuppressWarnings("serial")
final class CallOrder extends AbstractStreamOperator<Long>
    implements OneInputStreamOperator<Long, Long>, BoundedOneInput {
  private final Evidence evidence;
  private final boolean headsChain;
  private final Set<Long> snapshots = new HashSet<>();
  private final Set<Long> aborted = new HashSet<>();
  private transient MailboxExecutor mailbox;
  private Phase phase = Phase.NEW;
  private long prepared;
  private long lastSnapshot;
  private long lastCompleted;
  private long watermark = Long.MIN_VALUE;
  private boolean mailWaits;

  private enum Phase {
    NEW,
    RESTORED,
    OPEN,
    INPUT_ENDED,
    FINISHED,
    CLOSED
  }

  /** {@code headsChain} says whether the operator gets its records from the network. */
  CallOrder(Evidence evidence, boolean headsChain) {
    this.evidence = evidence;
    this.headsChain = headsChain;
  }

  private void advance(Phase from, Phase to) {
    evidence.require(phase == from, "an operator that is " + phase + " does not become " + to);
    phase = to;
  }

  private void requireOpen(String call) {
    boolean open = phase.compareTo(Phase.OPEN) >= 0 && phase != Phase.CLOSED;
    evidence.require(open, call + " is called only between open and close");
  }

  @Override
  public void initializeState(StateInitializationContext context) {
    advance(Phase.NEW, Phase.RESTORED);
    lastSnapshot = context.getRestoredCheckpointId().orElse(0);
  }

  @Override
  public void open() {
    advance(Phase.RESTORED, Phase.OPEN);
    mailbox =
        getContainingTask().getMailboxExecutorFactory().createExecutor(config.getChainIndex());
  }

  @Override
  public void processElement(StreamRecord<Long> record) {
    evidence.require(phase == Phase.OPEN, "records come between open and endInput");
    evidence.require(prepared == 0, "the snapshot follows prepareSnapshotPreBarrier at once");
    evidence.require(!mailWaits, "waiting mail runs before the next record");
    if (headsChain && record.getValue() % 7 == 0) {
      mailWaits = true;
      mailbox.execute(() -> mailWaits = false, "probe");
    }
    output.collect(record);
  }

  @Override
  public void processWatermark(Watermark mark) throws Exception {
    evidence.require(!headsChain || mark.getTimestamp() > watermark, "watermarks grow");
    watermark = mark.getTimestamp();
    super.processWatermark(mark);
  }

  @Override
  public void endInput() {
    advance(Phase.OPEN, Phase.INPUT_ENDED);
  }

  @Override
  public void finish() {
    advance(Phase.INPUT_ENDED, Phase.FINISHED);
  }

  @Override
  public void prepareSnapshotPreBarrier(long id) {
    requireOpen("prepareSnapshotPreBarrier");
    prepared = id;
  }

  @Override
  public void snapshotState(StateSnapshotContext context) {
    long id = context.getCheckpointId();
    evidence.require(id == prepared, "prepareSnapshotPreBarrier precedes the snapshot");
    evidence.require(id > lastSnapshot, "the ids of snapshots grow, also across restarts");
    evidence.require(!aborted.contains(id), "no snapshot follows the notice of its abort");
    String name = "timestamps-" + getRuntimeContext().getJobInfo().getJobId() + "-" + id;
    evidence.note(name, context.getCheckpointTimestamp());
    evidence.require(
        evidence.lines(name).get(0).equals(Long.toString(context.getCheckpointTimestamp())),
        "a checkpoint has one timestamp");
    prepared = 0;
    lastSnapshot = id;
    snapshots.add(id);
  }

  @Override
  public void notifyCheckpointComplete(long id) {
    requireOpen("notifyCheckpointComplete");
    evidence.require(id > lastCompleted, "the ids of completed checkpoints grow");
    evidence.require(!aborted.contains(id), "an aborted checkpoint does not complete");
    evidence.require(
        snapshots.isEmpty() || id <= lastSnapshot, "a completion follows its snapshot");
    lastCompleted = id;
  }

  @Override
  public void notifyCheckpointAborted(long id) {
    evidence.require(id != lastCompleted, "a completed checkpoint is not aborted");
    aborted.add(id);
  }

  @Override
  public void close() {
    evidence.require(phase != Phase.CLOSED, "an operator is closed once");
    phase = Phase.CLOSED;
  }
}
