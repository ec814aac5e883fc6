package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareEndpoint;
import io.cairn.api.bare.BareFailure;
import io.cairn.api.bare.BareInFlight;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BareStatus;
import io.cairn.api.bare.BareTap;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.control.Outcome;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.secret.Secrets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one subtask of a Flink vertex as a task of Cairn. {@link Lifecycle} does the work. This
 * class keeps the values of secrets out of the errors that leave the subtask.
 */
public final class Subtask implements BareOperator {

  private final Plan plan;
  private final Vertex vertex;
  private final ClassLoader loader;
  private final Secrets secrets;
  private volatile @Nullable Lifecycle lifecycle;
  private final Gauges gauges = new Gauges();
  private boolean restartable = true;

  /**
   * Creates a subtask. The context class loader of the calling thread must have the job's classes.
   */
  public Subtask(Plan plan, Vertex vertex) {
    this(plan, vertex, Thread.currentThread().getContextClassLoader());
  }

  /** Creates a subtask whose operators are loaded by the given loader. */
  public Subtask(Plan plan, Vertex vertex, ClassLoader loader) {
    this.plan = plan;
    this.vertex = vertex;
    this.loader = loader;
    this.secrets = new Secrets(loader);
  }

  private Lifecycle opened() {
    return Objects.requireNonNull(lifecycle, "the subtask is not open");
  }

  /**
   * Returns the exception without secrets. A copy has another class, so the class is read first.
   */
  private Exception reported(Exception failure) {
    restartable &= Outcome.allowsRestart(failure);
    return secrets.hiddenIn(failure);
  }

  @Override
  public Optional<BareFailure> explain(Throwable thrown) {
    return Optional.of(Outcome.explain(thrown, restartable));
  }

  private void guarded(RunnableWithException step) throws Exception {
    try {
      step.run();
    } catch (Exception e) {
      throw reported(e);
    }
  }

  @Override
  public void open(BareContext context) throws Exception {
    Thread.currentThread().setContextClassLoader(loader);
    guarded(() -> lifecycle = new Lifecycle(plan, vertex, context, secrets, loader, gauges));
  }

  @Override
  public Optional<List<BareTap>> taps() {
    return gauges.taps();
  }

  @Override
  public Optional<BareInFlight> inFlight() {
    return Optional.of(opened().inFlight(this::reported));
  }

  @Override
  public void running() throws Exception {
    guarded(opened()::offerState);
  }

  @Override
  public void receive(int inputEdge, int sender, byte[] bytes, int offset, int length)
      throws Exception {
    try {
      opened().receive(inputEdge, sender, bytes, offset, length);
    } catch (Exception e) {
      throw reported(e);
    }
  }

  @Override
  public void receiveReply(int inputEdge, int sender, byte[] message) {
    opened().receiveReply(message);
  }

  @Override
  public boolean work(int budget) throws Exception {
    try {
      return opened().work(budget);
    } catch (Exception e) {
      throw reported(e);
    }
  }

  @Override
  public void backpressured() throws Exception {
    guarded(opened()::backpressured);
  }

  @Override
  public int room() {
    return opened().acceptsInput() ? Integer.MAX_VALUE : 0;
  }

  @Override
  public void beforeBarrier(long checkpointId, BarrierKind kind) throws Exception {
    guarded(() -> opened().beforeBarrier(checkpointId, kind));
  }

  @Override
  public void completed(long checkpointId) throws Exception {
    guarded(() -> opened().completed(checkpointId));
  }

  @Override
  public void aborted(long checkpointId) throws Exception {
    guarded(() -> opened().aborted(checkpointId));
  }

  @Override
  public boolean isFinished() {
    return opened().isFinished();
  }

  @Override
  public long watermarkMillis() {
    Lifecycle known = lifecycle;
    return known == null ? Long.MIN_VALUE : known.watermarkMillis();
  }

  @Override
  public BareStatus status() {
    return gauges.status();
  }

  @Override
  public List<BareEndpoint> endpoints() {
    return gauges.endpoints().counts();
  }

  @Override
  public long activity() {
    return opened().activity();
  }

  @Override
  public double callShare() {
    return opened().callShare();
  }

  @Override
  public long callWaitNanos() {
    return gauges.calls().waitNanos();
  }

  @Override
  public Optional<Thread> ownThread() {
    return gauges.threadOfInput();
  }

  @Override
  public void close() throws Exception {
    Lifecycle known = lifecycle;
    if (known != null) {
      guarded(known::close);
    }
  }
}
