package io.cairn.agent.runtime;

import io.cairn.agent.Directories;
import io.cairn.agent.OneLine;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskSnapshots;
import io.cairn.agent.task.exchange.Alignment;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.storage.snapshot.LocalSnapshot;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.PendingSnapshot;
import io.cairn.storage.state.value.CorruptStateException;
import io.cairn.storage.state.value.SnapshotRecycler;
import io.cairn.storage.state.value.StateMetrics;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the local snapshots of one task. The task's thread captures the state at the barrier. A
 * thread of the {@code localStages} pool then waits until the files are written, and reports the
 * snapshot to the listener.
 */
final class Snapshotter implements TaskSnapshots {
  private static final Logger log = LoggerFactory.getLogger(Snapshotter.class);
  private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

  private final int task;
  private final StoreContext context;
  private final KeyedStateStore store;
  private final TaskDirectories directories;
  private final TaskListener listener;
  private final Executor localStages;
  private final Consumer<TaskFailure> failures;
  private final int atOnce;
  private final CommitWatch commits;
  private LongPredicate isIdleAt = checkpointId -> false;
  private long reachedNanos;
  private long heldNanos;

  /**
   * The lock that is held while the listener is called. It ensures that the listener is never
   * called after {@link #close}.
   */
  private final Object reporting = new Object();

  private boolean closed;

  /** The finished snapshots that wait for a sink's files. The same lock guards them. */
  private final Set<LocalSnapshot> waiting = Collections.newSetFromMap(new IdentityHashMap<>());

  Snapshotter(int task, StoreContext context, ChainServices services) {
    this.task = task;
    this.context = context;
    this.store = context.store();
    this.directories = services.directories();
    this.listener = services.listener();
    this.localStages = services.localStages();
    this.failures = services.failures();
    this.atOnce = services.atOnce();
    this.commits = services.commits();
  }

  /** Sets who says at each barrier whether the task is idle. Without that, it never is. */
  void idleBy(LongPredicate watch) {
    isIdleAt = watch;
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

  @Override
  public void forwarding() {
    heldNanos = System.nanoTime() - reachedNanos;
  }

  /** Captures the state, and hands the rest of the work to the {@code localStages} pool. */
  @Override
  public void begin(long checkpointId, Alignment alignment, CompletableFuture<Void> outside)
      throws Exception {
    commits.barrier(task, checkpointId, reachedNanos);
    context.states().keepLists();
    Optional<PendingSnapshot> begun = begin(checkpointId);
    if (begun.isPresent()) {
      StateMetrics metrics = store.metrics();
      long since = reachedNanos;
      long stoodNanos = System.nanoTime() - since;
      AtBarrier atBarrier =
          new AtBarrier(
              checkpointId,
              alignment,
              since,
              heldNanos,
              stoodNanos,
              metrics,
              isIdleAt.test(checkpointId) && alignment.inFlightBytes() == 0);
      localStages.execute(() -> finish(begun.get(), atBarrier, outside));
    }
  }

  /** The measurements that are taken at the barrier. */
  private record AtBarrier(
      long checkpointId,
      Alignment alignment,
      long since,
      long heldNanos,
      long stoodNanos,
      StateMetrics metrics,
      boolean idle) {}

  /** A complete snapshot, and the time that it has taken beside the task's thread. */
  private record Finished(
      LocalSnapshot local, long besideNanos, @Nullable SnapshotRecycler recycler) {}

  /**
   * Prevents any further reports of snapshots. If a report is in progress, this method waits for
   * it. Nobody else knows of a snapshot that has not been reported, so this class deletes it.
   */
  void close() {
    synchronized (reporting) {
      closed = true;
      waiting.forEach(snapshot -> discard(snapshot.directory()));
      waiting.clear();
    }
  }

  /**
   * Captures the state. If that fails, this method declines the checkpoint and returns an empty
   * result.
   *
   * <p>An I/O error fails only the checkpoint, because the state is still intact in memory and in
   * RocksDB. Corrupt state fails the task. A task that is being stopped does not decline the
   * checkpoint. Its I/O error only means that the interrupt has closed its files, which is no
   * reason to abort the checkpoint.
   */
  private Optional<PendingSnapshot> begin(long checkpointId)
      throws CorruptStateException, InterruptedException {
    Path directory = directories.snapshot(task, checkpointId);
    PendingSnapshot pending = null;
    try {
      pending = store.beginSnapshot(directory);
      return Optional.of(pending);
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
    } finally {
      if (pending == null) {
        discard(directory);
      }
    }
  }

  /**
   * Finishes the snapshot on a thread of the {@code localStages} pool. As at the start of the
   * snapshot, an I/O error declines the checkpoint, and corrupt state fails the task.
   */
  private void finish(
      PendingSnapshot pending, AtBarrier atBarrier, CompletableFuture<Void> outside) {
    try {
      long before = CLOCK.getCurrentThreadCpuTime();
      LocalSnapshot local = pending.finishSmallInMemory();
      long beside = CLOCK.getCurrentThreadCpuTime() - before + pending.flushNanos();
      Finished finished = new Finished(local, beside, pending.recycler());
      synchronized (reporting) {
        if (closed) {
          discard(local.directory());
          return;
        }
        waiting.add(local);
      }
      if (outside.isDone()) {
        report(atBarrier, finished);
      } else {
        var unused = outside.thenRunAsync(() -> reportLater(atBarrier, finished), localStages);
      }
    } catch (CancellationException e) {
      // The task has been stopped.
    } catch (CorruptStateException | RuntimeException | Error e) {
      failures.accept(TaskFailure.of(task, e, false));
    } catch (IOException e) {
      synchronized (reporting) {
        if (!closed) {
          decline(atBarrier.checkpointId(), e);
        }
      }
    }
  }

  /**
   * Reports the snapshot, and fails the task if that throws. This method runs in a future's
   * callback, where an exception would otherwise go unnoticed.
   */
  private void reportLater(AtBarrier atBarrier, Finished finished) {
    try {
      report(atBarrier, finished);
    } catch (RuntimeException | Error e) {
      failures.accept(TaskFailure.of(task, e, false));
    }
  }

  private void report(AtBarrier atBarrier, Finished finished) {
    Alignment alignment = atBarrier.alignment();
    TaskSnapshot snapshot =
        new TaskSnapshot(
            atBarrier.checkpointId(),
            finished.local(),
            TimeUnit.NANOSECONDS.toMillis(alignment.nanos()),
            alignment.bytes(),
            alignment.inFlightBytes(),
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - atBarrier.since()),
            TimeUnit.NANOSECONDS.toMillis(atBarrier.heldNanos()),
            new SnapshotCost(
                atBarrier.stoodNanos() + finished.besideNanos(), atBarrier.stoodNanos(), atOnce),
            atBarrier.metrics(),
            finished.recycler(),
            atBarrier.idle());
    synchronized (reporting) {
      if (!waiting.remove(finished.local())) {
        return; // The task has been stopped.
      }
      try {
        listener.snapshot(task, snapshot);
      } catch (IOException e) {
        listener.declined(
            task,
            snapshot.checkpointId(),
            "its local snapshot cannot get its receipt: " + OneLine.of(e));
      }
    }
  }

  private static void discard(Path snapshot) {
    try {
      Directories.delete(snapshot);
    } catch (IOException e) {
      log.warn("cannot delete the local snapshot {}: {}", snapshot, OneLine.of(e));
    }
  }

  private void decline(long checkpointId, IOException failure) {
    listener.declined(task, checkpointId, "the local snapshot failed: " + OneLine.of(failure));
  }
}
