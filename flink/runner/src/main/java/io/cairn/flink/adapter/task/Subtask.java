package io.cairn.flink.adapter.task;

import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BareStatus;
import io.cairn.api.bare.BareTap;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.secret.Secrets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Runs one subtask of a Flink vertex as a task of Cairn. {@link Lifecycle} does the work. This
 * class keeps the values of secrets out of the errors that leave the subtask.
 */
public final class Subtask implements BareOperator {
  /**
   * The exceptions that Flink uses only to wrap a cause. Their own messages say nothing useful.
   * They are given by name, because one of them has moved to another package between versions of
   * Flink.
   */
  private static final Set<String> WRAPPERS =
      Set.of(
          "ExceptionInChainedOperatorException",
          "TimerException",
          "AsynchronousException",
          "CheckpointException");

  private final Plan plan;
  private final Vertex vertex;
  private final ClassLoader loader;
  private final Secrets secrets;
  private volatile @Nullable Lifecycle lifecycle;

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
   * Returns the exception to report, without Flink's wrappers and without secrets. The wrappers are
   * removed because Cairn shows the outermost exception as the reason for a failure.
   */
  private Exception reported(Exception failure) {
    Exception real = failure;
    while (WRAPPERS.contains(real.getClass().getSimpleName())
        && real.getCause() instanceof Exception cause) {
      real = cause;
    }
    return secrets.hiddenIn(real);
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
    guarded(() -> lifecycle = new Lifecycle(plan, vertex, context, secrets, loader));
  }

  @Override
  public Optional<List<BareTap>> taps() {
    return Optional.ofNullable(lifecycle).flatMap(Lifecycle::taps);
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
    Lifecycle known = lifecycle;
    return known == null ? BareStatus.NONE : known.status();
  }

  @Override
  public double callShare() {
    return opened().callShare();
  }

  @Override
  public long callWaitNanos() {
    Lifecycle known = lifecycle;
    return known == null ? 0 : known.callWaitNanos();
  }

  @Override
  public void close() throws Exception {
    Lifecycle known = lifecycle;
    if (known != null) {
      guarded(known::close);
    }
  }
}
