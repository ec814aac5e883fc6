package io.cairn.flink.adapter.control;

import io.cairn.api.bare.BareCheck;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareFailure;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.secret.Secrets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.flink.util.FlinkRuntimeException;
import org.apache.flink.util.TemporaryClassLoaderContext;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * The control task, which stands in for Flink's JobManager. It is a bare operator, which means that
 * it exchanges raw bytes with other tasks. It must be the only source in Cairn's graph of the job.
 * Its output edge i must lead to vertex i, and must allow feedback (messages in the opposite
 * direction). This class passes each call to {@link JobControl}, and removes secrets from the
 * exceptions.
 */
public final class ControlTask implements BareOperator {
  private final Plan plan;
  private final ClassLoader loader;
  private final Secrets secrets;
  private volatile @Nullable JobControl control;
  private boolean restartable = true;

  /** Makes the task. The loader must have the classes of the job. */
  public ControlTask(Plan plan, ClassLoader loader) {
    this.plan = plan;
    this.loader = loader;
    secrets = new Secrets(loader);
  }

  @Override
  public void open(BareContext context) throws Exception {
    Thread.currentThread().setContextClassLoader(loader);
    control = new JobControl(plan, context, loader);
    run(() -> control().open(secrets));
  }

  @Override
  public void receiveFeedback(int outputEdge, int sender, byte[] message) throws Exception {
    run(() -> control().receive(outputEdge, sender, message));
  }

  @Override
  public boolean work(int budget) throws Exception {
    return !call(control()::work);
  }

  /** Does the same as {@link #work}, because most messages do not need the blocked channel. */
  @Override
  public void backpressured() throws Exception {
    run(control()::work);
  }

  @Override
  public CompletableFuture<byte[]> answer(byte[] request) {
    JobControl open = control;
    return open == null
        ? CompletableFuture.failedFuture(new IllegalStateException("the job is starting"))
        : open.answer(request);
  }

  @Override
  public Optional<BareFailure> explain(Throwable thrown) {
    return Optional.of(Outcome.explain(thrown, restartable));
  }

  @Override
  public Optional<String> preflight(BareCheck check) throws Exception {
    return UpgradeCheck.run(plan, check, loader);
  }

  @Override
  public void replaced(int outputEdge, int receiver, long attempt) throws Exception {
    run(() -> control().replaced(outputEdge, receiver, attempt));
  }

  @Override
  public void draining() {
    control().draining();
  }

  /** What the coordinators of operators do shows in the subtasks. */
  @Override
  public long activity() {
    return 0;
  }

  @Override
  public boolean acceptsBarrier(long checkpointId, BarrierKind kind) throws Exception {
    return call(() -> control().acceptsBarrier(checkpointId, kind));
  }

  @Override
  public void beforeBarrier(long checkpointId, BarrierKind kind) throws Exception {
    control().beforeBarrier(checkpointId, kind);
  }

  @Override
  public void completed(long checkpointId) throws Exception {
    run(() -> control().completed(checkpointId));
  }

  @Override
  public void aborted(long checkpointId) throws Exception {
    run(() -> control().aborted(checkpointId));
  }

  @Override
  public boolean isOpen() {
    return control().allReady();
  }

  @Override
  public boolean isExhausted() {
    return control().isExhausted();
  }

  @Override
  public boolean isFinished() {
    try {
      return call(control()::isFinished);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new FlinkRuntimeException(e);
    }
  }

  @Override
  public void close() throws Exception {
    if (control != null) {
      run(control::close);
    }
  }

  private JobControl control() {
    return Objects.requireNonNull(control, "the control task is not open");
  }

  private void run(RunnableWithException action) throws Exception {
    call(
        () -> {
          action.run();
          return true;
        });
  }

  private boolean call(Callable<Boolean> question) throws Exception {
    TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
    try (context) {
      return question.call();
    } catch (Exception e) {
      restartable &= Outcome.allowsRestart(e);
      throw secrets.hiddenIn(e);
    }
  }
}
