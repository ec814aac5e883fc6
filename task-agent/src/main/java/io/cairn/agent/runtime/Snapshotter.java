package io.cairn.agent.runtime;

import io.cairn.agent.OneLine;
import io.cairn.agent.task.Alignment;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskSnapshots;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.CorruptStateException;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.StateMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes the local snapshots of one task: the state of the cut on the thread of the task, the rest
 * on threads of the local stage, which wait for the files, and tell of them.
 */
final class Snapshotter implements TaskSnapshots {
  private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

  private final int task;
  private final StoreContext context;
  private final KeyedStateStore store;
  private final TaskDirectories directories;
  private final TaskListener listener;
  private final Executor localStages;
  private final Consumer<TaskFailure> failures;
  private final int atOnce;
  private long reachedNanos;

  /** Nobody is told of a snapshot once this is closed. */
  private final Object telling = new Object();

  private boolean closed;

  Snapshotter(int task, StoreContext context, ChainServices services) {
    this.task = task;
    this.context = context;
    this.store = context.store();
    this.directories = services.directories();
    this.listener = services.listener();
    this.localStages = services.localStages();
    this.failures = services.failures();
    this.atOnce = services.atOnce();
  }

  @Override
  public void reached(long checkpointId) {
    Failpoint.AFTER_BARRIER.reached();
    reachedNanos = System.nanoTime();
  }

  @Override
  public void prepared() throws InterruptedException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedException();
    }
  }

  /** Begins the local stage, which a thread of its own brings to its end. */
  @Override
  public void begin(long checkpointId, Alignment alignment, CompletableFuture<Void> outside)
      throws Exception {
    context.keepLists();
    Optional<PendingSnapshot> begun = begin(checkpointId);
    if (begun.isPresent()) {
      StateMetrics figures = store.figures();
      long since = reachedNanos;
      long stoodNanos = System.nanoTime() - since;
      Cut cut = new Cut(checkpointId, alignment, since, stoodNanos, figures);
      localStages.execute(() -> finish(begun.get(), cut, outside));
    }
  }

  /** What is known of a snapshot at its barrier. */
  private record Cut(
      long checkpointId, Alignment alignment, long since, long stoodNanos, StateMetrics figures) {}

  /** From now on nobody is told of a snapshot; waits for whoever is just being told. */
  void close() {
    synchronized (telling) {
      closed = true;
    }
  }

  /**
   * The state is whole in memory and in RocksDB even if it cannot be copied just now, so only the
   * checkpoint suffers. What is damaged is another matter: then the task fails. And a task that is
   * being stopped says nothing: its files are closed by the interrupt, which is no reason to give
   * the checkpoint up.
   */
  private Optional<PendingSnapshot> begin(long checkpointId)
      throws CorruptStateException, InterruptedException {
    try {
      return Optional.of(store.beginSnapshot(directories.snapshot(task, checkpointId)));
    } catch (CorruptStateException e) {
      throw e;
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        InterruptedException stopped = new InterruptedException();
        stopped.initCause(e);
        throw stopped;
      }
      decline(checkpointId, e);
      return Optional.empty();
    }
  }

  /** On a thread of the local stage. As {@link #begin} in what goes wrong. */
  private void finish(PendingSnapshot pending, Cut cut, CompletableFuture<Void> outside) {
    try {
      long before = CLOCK.getCurrentThreadCpuTime();
      LocalSnapshot local = pending.finishSmallInMemory();
      long beside = CLOCK.getCurrentThreadCpuTime() - before + pending.flushNanos();
      if (outside.isDone()) {
        tell(cut, local, beside);
      } else {
        var unused = outside.thenRunAsync(() -> tellLater(cut, local, beside), localStages);
      }
    } catch (CancellationException e) {
      // The task has stopped.
    } catch (CorruptStateException | RuntimeException | Error e) {
      failures.accept(new TaskFailure(task, OneLine.of(e), false));
    } catch (IOException e) {
      synchronized (telling) {
        if (!closed) {
          decline(cut.checkpointId(), e);
        }
      }
    }
  }

  /** A future keeps what is thrown to itself. */
  private void tellLater(Cut cut, LocalSnapshot local, long beside) {
    try {
      tell(cut, local, beside);
    } catch (RuntimeException | Error e) {
      failures.accept(new TaskFailure(task, OneLine.of(e), false));
    }
  }

  private void tell(Cut cut, LocalSnapshot local, long beside) {
    Alignment alignment = cut.alignment();
    TaskSnapshot snapshot =
        new TaskSnapshot(
            cut.checkpointId(),
            local,
            TimeUnit.NANOSECONDS.toMillis(alignment.nanos()),
            alignment.bytes(),
            alignment.overtaken(),
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - cut.since()),
            new SnapshotCost(cut.stoodNanos() + beside, atOnce),
            cut.figures());
    synchronized (telling) {
      if (closed) {
        return;
      }
      try {
        listener.snapshot(task, snapshot);
      } catch (IOException e) {
        listener.declined(
            task,
            snapshot.checkpointId(),
            "its local snapshot cannot be journalled: " + OneLine.of(e));
      }
    }
  }

  private void decline(long checkpointId, IOException failure) {
    listener.declined(task, checkpointId, "no local snapshot: " + OneLine.of(failure));
  }
}
