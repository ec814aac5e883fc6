package io.cairn.agent.task.bare;

import io.cairn.agent.task.Chain;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.api.TaskContext;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.api.bare.BareOutput;
import io.cairn.api.bare.RowStore;
import io.cairn.api.bare.SinkGate;
import io.cairn.api.bare.StoredJob;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a {@link BareMachine} offers to its operator. */
final class BareTaskContext implements BareContext {
  private final TaskIdentity identity;
  private final Parts parts;
  private final Runnable wake;
  private final Supplier<@Nullable BareCheckpoint> cutting;
  private final boolean isRestoredAfterEnd;

  /** The parts of the task to which the operator's calls go. */
  record Parts(
      StoreContext context,
      Chain chain,
      BareEdges edges,
      BareOutputs outputs,
      BareCheckpoints checkpoints,
      BareMachine.Host host) {}

  /**
   * Creates the context.
   *
   * @param cutting returns the cut that the task is taking, or null if there is none
   */
  BareTaskContext(
      TaskIdentity identity,
      Parts parts,
      Runnable wake,
      Supplier<@Nullable BareCheckpoint> cutting,
      boolean isRestoredAfterEnd) {
    this.identity = identity;
    this.parts = parts;
    this.wake = wake;
    this.cutting = cutting;
    this.isRestoredAfterEnd = isRestoredAfterEnd;
  }

  @Override
  public TaskContext task() {
    return parts.context();
  }

  @Override
  public boolean isRestoredAfterEnd() {
    return isRestoredAfterEnd;
  }

  @Override
  public RowStore rows() {
    return parts.context().store().rows();
  }

  @Override
  public Path scratchDirectory() {
    return parts.host().scratchDirectory();
  }

  @Override
  public int senders(int inputEdge) {
    return parts.edges().senders(inputEdge);
  }

  @Override
  public BareOutput output(int outputEdge) {
    return parts.outputs().output(outputEdge);
  }

  @Override
  public void sendFeedback(int inputEdge, int receiver, byte[] message) {
    parts.outputs().sendFeedback(inputEdge, receiver, message);
  }

  @Override
  public boolean isBlocked() {
    return parts.outputs().isBlocked();
  }

  @Override
  public void countRecords(long read, long emitted) {
    parts.chain().times().count(0, read);
    parts.outputs().count(emitted);
  }

  @Override
  public void wake() {
    wake.run();
  }

  @Override
  public void awaitCredit() throws InterruptedException {
    parts.outputs().awaitCredit();
  }

  @Override
  public void sendBarrier() throws Exception {
    Objects.requireNonNull(cutting.get(), "no barrier is due").sendBarrier();
  }

  @Override
  public void takeSnapshot() throws Exception {
    Objects.requireNonNull(cutting.get(), "no snapshot is due").takeSnapshot();
  }

  @Override
  public boolean isSavepoint(long checkpointId) {
    return parts.checkpoints().isSavepoint(checkpointId);
  }

  @Override
  public void decline(long checkpointId, String reason) {
    parts.checkpoints().declined(checkpointId);
    parts.host().declined(checkpointId, reason);
  }

  @Override
  public void leaveResult(byte[] result) {
    parts.host().result(result);
  }

  @Override
  public void onRelease(String name, Runnable action) {
    parts.host().onRelease(name, action);
  }

  @Override
  public SinkGate guardSinks(SinkGate.Sinks sinks) {
    return parts.host().guardSinks(sinks);
  }

  @Override
  public Optional<StoredJob> restoredJob() {
    return identity.spec().inherited().wholeJob();
  }

  @Override
  public Set<String> droppedStates() {
    return identity.spec().inherited().dropped();
  }

  @Override
  public long restoredCheckpoint() {
    return identity.spec().restoredCheckpoint();
  }

  @Override
  public boolean isCutContinued() {
    return identity.spec().inherited().continued();
  }

  @Override
  public boolean mayLoseWork() {
    return identity.spec().inherited().mayLoseUnclaimed(identity.plan().nodes().get(0).id());
  }

  @Override
  public BareMeasurements measurements() {
    return parts
        .host()
        .measurements(
            identity, () -> Objects.requireNonNull(cutting.get(), "no barrier is due").aligned());
  }
}
