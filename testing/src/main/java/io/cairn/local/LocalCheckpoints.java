package io.cairn.local;

import io.cairn.agent.runtime.AttemptControl;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.api.GraphDescription;
import io.cairn.api.OperatorKind;
import io.cairn.api.bare.BarrierKind;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the coordinators for a job that runs in this process. It takes one checkpoint
 * after another. When the input has ended, it takes a final checkpoint, after which all output is
 * committed. Tasks may call this class on any thread.
 */
final class LocalCheckpoints implements TaskListener {
  private final GraphDescription graph;
  private final LocalDirectories directories;
  private final long everyMillis;
  private final Set<Integer> running = new HashSet<>();
  private final Set<Integer> atEnd = new HashSet<>();
  private final Set<Integer> taken = new HashSet<>();
  private final Map<Integer, Long> committed = new HashMap<>();
  private Optional<Duration> alignmentTimeout = Optional.empty();
  private long inFlightBytes;
  private long completeInFlightBytes;
  private long last;
  private long complete;
  private boolean declined;
  private long patienceMillis = Long.MAX_VALUE;
  private final long begunNanos = System.nanoTime();
  private @Nullable TaskFailure failure;
  private volatile LocalAttempt.@Nullable Uploads uploads;
  private volatile Optional<byte[]> result = Optional.empty();

  /** The time at which the newest checkpoint began. */
  private long triggeredNanos = begunNanos;

  /**
   * Prepares the checkpoints for one start of the job's tasks.
   *
   * @param restored the checkpoint that the tasks restore, or 0 if there is none
   * @param last the highest checkpoint id that has been used
   */
  LocalCheckpoints(
      GraphDescription graph,
      LocalDirectories directories,
      long everyMillis,
      long restored,
      long last) {
    this.graph = graph;
    this.directories = directories;
    this.everyMillis = everyMillis;
    this.last = last;
    this.complete = restored;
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
  synchronized long complete() {
    return complete;
  }

  /** Returns the highest checkpoint id that has been used. */
  synchronized long last() {
    return last;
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
      id = ++last;
      triggeredNanos = System.nanoTime();
      taken.clear();
      inFlightBytes = 0;
      declined = false;
    }
    Barrier barrier =
        new Barrier(id, kind == BarrierKind.END_OF_INPUT, kind == BarrierKind.SUSPEND, savepoint);
    Orders orders = Orders.NONE.settle(id - 1, List.of(id)).trigger(barrier);
    if (alignmentTimeout.isPresent() && kind == BarrierKind.CONTINUE && !savepoint) {
      orders = orders.unalignAfter(id, alignmentTimeout.get());
    }
    tasks.tell(orders);
    await(() -> declined || taken.size() == graph.tasks(), Long.MAX_VALUE);
    synchronized (this) {
      if (!declined) {
        return id;
      }
    }
    tasks.tell(Orders.NONE.settle(id, List.of()));
    return 0;
  }

  /** Completes a checkpoint of which all snapshots are taken, and tells the tasks. */
  void complete(AttemptControl tasks, long checkpointId) {
    completed(checkpointId);
    tasks.tell(Orders.NONE.settle(checkpointId, List.of()).complete(checkpointId));
  }

  /** Completes a checkpoint of which all snapshots are taken, without telling the tasks. */
  void completed(long checkpointId) {
    long before;
    synchronized (this) {
      before = complete;
      complete = checkpointId;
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
    if (snapshot.checkpointId() == last) {
      taken.add(task);
      inFlightBytes += snapshot.inFlightBytes();
      notifyAll();
    }
  }

  @Override
  public synchronized void declined(int task, long checkpointId, String reason) {
    declined |= checkpointId == last;
    notifyAll();
  }

  @Override
  public synchronized void committed(int task, long checkpointId) {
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
