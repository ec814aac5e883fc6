package io.cairn.local;

import io.cairn.agent.runtime.AttemptControl;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.api.GraphDescription;
import io.cairn.api.OperatorKind;
import io.cairn.api.bare.BarrierKind;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives the {@link LocalCoordinator} for one start of tasks that have threads. It takes one
 * checkpoint after another. When the input has ended, it takes a final checkpoint, after which all
 * output is committed. Tasks may call this class on any thread.
 */
final class LocalCheckpoints implements TaskListener {
  private final GraphDescription graph;
  private final LocalDirectories directories;
  private final long everyMillis;
  private final LocalCoordinator coordinator;
  private final Set<Integer> running = new HashSet<>();
  private final Set<Integer> atEnd = new HashSet<>();
  private final Map<Integer, Long> committed = new HashMap<>();
  private Optional<Duration> alignmentTimeout = Optional.empty();
  private long inFlightBytes;
  private long completeInFlightBytes;
  private long patienceMillis = Long.MAX_VALUE;
  private final long begunNanos = System.nanoTime();
  private @Nullable TaskFailure failure;
  private volatile LocalAttempt.@Nullable Uploads uploads;
  private volatile Optional<byte[]> result = Optional.empty();

  /** The time at which the newest checkpoint began. */
  private long triggeredNanos = begunNanos;

  LocalCheckpoints(
      GraphDescription graph,
      LocalDirectories directories,
      long everyMillis,
      LocalCoordinator coordinator) {
    this.graph = graph;
    this.directories = directories;
    this.everyMillis = everyMillis;
    this.coordinator = coordinator;
  }

  /** Lets the checkpoints after which the job continues become unaligned. */
  void unalignAfter(Duration timeout) {
    alignmentTimeout = Optional.of(timeout);
  }

  /** Returns the size of the in-flight records in the checkpoint that was completed last. */
  synchronized long inFlightBytes() {
    return completeInFlightBytes;
  }

  void uploadWith(LocalAttempt.Uploads given) {
    uploads = given;
  }

  /** Returns the newest completed checkpoint, or 0 if there is none. */
  long complete() {
    return coordinator.restorePoint();
  }

  /** Returns the highest checkpoint id that has been used. */
  long last() {
    return coordinator.last();
  }

  /** Takes checkpoints until the input has ended and all sinks have committed. */
  void run(AttemptControl tasks, Duration within) throws LocalJobException, InterruptedException {
    takeUntil(tasks, () -> false, within);
    long id = takeUntilWhole(tasks, BarrierKind.END_OF_INPUT, false);
    complete(tasks, id);
    awaitCommits(id);
  }

  /** Takes checkpoints until the input has ended, or {@code enough} is true between two of them. */
  void takeUntil(AttemptControl tasks, BooleanSupplier enough, Duration within)
      throws LocalJobException, InterruptedException {
    patienceMillis = within.toMillis();
    awaitRunning();
    while (!awaitEndOfInput(() -> false) && !enough.getAsBoolean()) {
      long id = take(tasks, BarrierKind.CONTINUE, false);
      if (id > 0) {
        complete(tasks, id);
      }
    }
  }

  void awaitRunning() throws LocalJobException, InterruptedException {
    await(() -> running.size() == graph.tasks(), Long.MAX_VALUE);
  }

  /**
   * Waits for the end of the input, but only until the next checkpoint is due.
   *
   * @param sooner ends the wait when it is true; it is asked again after {@link #wake}
   * @return whether the input has ended
   */
  synchronized boolean awaitEndOfInput(BooleanSupplier sooner)
      throws LocalJobException, InterruptedException {
    int sources = count(OperatorKind.SOURCE);
    long usedMillis =
        uploads == null ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - triggeredNanos);
    await(() -> atEnd.size() == sources || sooner.getAsBoolean(), everyMillis - usedMillis);
    return atEnd.size() == sources;
  }

  synchronized void wake() {
    notifyAll();
  }

  /** Waits until all sinks have committed up to a checkpoint. */
  void awaitCommits(long checkpointId) throws LocalJobException, InterruptedException {
    int sinks = count(OperatorKind.SINK);
    await(
        () -> committed.values().stream().filter(id -> id >= checkpointId).count() == sinks,
        Long.MAX_VALUE);
  }

  private int count(OperatorKind kind) {
    return graph.operators().stream()
        .filter(operator -> operator.kind() == kind)
        .mapToInt(operator -> operator.parallelism())
        .sum();
  }

  /** Lets all tasks take a snapshot, tries again if one declines, and returns the checkpoint. */
  long takeUntilWhole(AttemptControl tasks, BarrierKind kind, boolean savepoint)
      throws LocalJobException, InterruptedException {
    long id = 0;
    while (id == 0) {
      id = take(tasks, kind, savepoint);
    }
    return id;
  }

  /**
   * Lets all tasks take a snapshot, and returns the id of the checkpoint, which is still running.
   * If a task declines, this method aborts the checkpoint and returns 0.
   */
  private long take(AttemptControl tasks, BarrierKind kind, boolean savepoint)
      throws LocalJobException, InterruptedException {
    long id;
    synchronized (this) {
      id = coordinator.request(kind, savepoint, graph.tasks());
      triggeredNanos = System.nanoTime();
      inFlightBytes = 0;
    }
    Orders orders = coordinator.orders();
    if (alignmentTimeout.isPresent() && kind == BarrierKind.CONTINUE && !savepoint) {
      orders = orders.unalignAfter(id, alignmentTimeout.get());
    }
    tasks.tell(orders);
    await(() -> !coordinator.awaitsAcks(), Long.MAX_VALUE);
    if (coordinator.mayComplete()) {
      return id;
    }
    abort(tasks);
    return 0;
  }

  /** Aborts the unfinished checkpoint, and tells the tasks. */
  void abort(AttemptControl tasks) {
    coordinator.abort();
    tasks.tell(coordinator.orders());
  }

  /** Completes a checkpoint of which all snapshots are taken, and tells the tasks. */
  void complete(AttemptControl tasks, long checkpointId) {
    completed(checkpointId);
    tasks.tell(coordinator.orders());
  }

  /** Completes a checkpoint of which all snapshots are taken, without telling the tasks. */
  void completed(long checkpointId) {
    long before;
    synchronized (this) {
      before = coordinator.restorePoint();
      coordinator.complete(checkpointId);
      completeInFlightBytes = inFlightBytes;
    }
    directories.forget(before);
  }

  private synchronized boolean await(BooleanSupplier what, long millis)
      throws LocalJobException, InterruptedException {
    long begun = System.nanoTime();
    while (!what.getAsBoolean()) {
      TaskFailure failed = failure;
      if (failed != null) {
        Throwable cause = failed.bare() == null ? failed.thrown() : failed.bare().original();
        throw new LocalJobException(describe(failed), cause, failed.isFatal());
      }
      long now = System.nanoTime();
      long rest = millis - TimeUnit.NANOSECONDS.toMillis(now - begun);
      if (rest <= 0) {
        return false;
      }
      long patience = patienceMillis - TimeUnit.NANOSECONDS.toMillis(now - begunNanos);
      if (patience <= 0) {
        throw new LocalJobException(
            "the job has not finished within " + patienceMillis / 1_000 + " s", null);
      }
      wait(Math.min(rest, patience));
    }
    return true;
  }

  private String describe(TaskFailure failed) {
    if (failed.task() < 0) {
      return failed.reason();
    }
    String operator = graph.operators().get(graph.operatorOf(failed.task())).id();
    return operator
        + "/"
        + graph.instanceOf(failed.task())
        + " failed: "
        + failed.reasonWithValues();
  }

  @Override
  public synchronized void running(int task) {
    running.add(task);
    notifyAll();
  }

  @Override
  public synchronized void endOfInput(int task) {
    atEnd.add(task);
    notifyAll();
  }

  @Override
  public void barrierTaken(int task, long checkpointId) {}

  @Override
  public void snapshot(int task, TaskSnapshot snapshot) throws IOException {
    LocalAttempt.Uploads store = uploads;
    directories.keep(snapshot.local());
    if (store == null) {
      taken(task, snapshot);
      return;
    }
    var unused =
        store
            .upload(task, snapshot)
            .whenComplete(
                (stored, thrown) -> {
                  if (thrown == null) {
                    taken(task, snapshot);
                  } else {
                    failed(new TaskFailure(task, "the upload has failed: " + thrown, false));
                  }
                });
  }

  private synchronized void taken(int task, TaskSnapshot snapshot) {
    if (coordinator.acknowledge(snapshot.checkpointId(), task)) {
      inFlightBytes += snapshot.inFlightBytes();
      notifyAll();
    }
  }

  @Override
  public synchronized void declined(int task, long checkpointId, String reason) {
    coordinator.decline(checkpointId, task);
    notifyAll();
  }

  @Override
  public synchronized void committed(int task, long checkpointId, long tookMillis) {
    committed.merge(task, checkpointId, Math::max);
    notifyAll();
  }

  /** Returns what the tasks have left for the job's client. */
  Optional<byte[]> result() {
    return result;
  }

  @Override
  public void result(byte[] left) {
    result = Optional.of(left);
  }

  @Override
  public synchronized void failed(TaskFailure what) {
    failure = what;
    notifyAll();
  }
}
