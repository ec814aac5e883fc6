package io.cairn.local;

import io.cairn.agent.runtime.AttemptControl;
import io.cairn.agent.runtime.Orders;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.runtime.TaskListener;
import io.cairn.agent.runtime.TaskSnapshot;
import io.cairn.agent.task.Barrier;
import io.cairn.api.GraphDescription;
import io.cairn.api.OperatorKind;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
  private long last;
  private long complete;
  private boolean declined;
  private long patienceMillis;
  private final long begunNanos = System.nanoTime();
  private @Nullable TaskFailure failure;

  /**
   * Prepares the checkpoints for one start of the job's tasks.
   *
   * @param restored the checkpoint that the tasks restore, or 0 if there is none
   */
  LocalCheckpoints(
      GraphDescription graph, LocalDirectories directories, long everyMillis, long restored) {
    this.graph = graph;
    this.directories = directories;
    this.everyMillis = everyMillis;
    this.last = restored;
    this.complete = restored;
  }

  /** Returns the newest completed checkpoint, or 0 if there is none. */
  synchronized long complete() {
    return complete;
  }

  /** Takes checkpoints until the input has ended and all sinks have committed. */
  void run(AttemptControl tasks, Duration within) throws LocalJobException, InterruptedException {
    patienceMillis = within.toMillis();
    int sources = count(OperatorKind.SOURCE);
    await(() -> running.size() == graph.tasks(), Long.MAX_VALUE);
    while (!await(() -> atEnd.size() == sources, everyMillis)) {
      take(tasks, false);
    }
    while (!take(tasks, true)) {
      // A task has declined the final checkpoint. The task keeps running, so try again.
    }
    int sinks = count(OperatorKind.SINK);
    await(
        () -> committed.values().stream().filter(id -> id >= last).count() == sinks,
        Long.MAX_VALUE);
  }

  private int count(OperatorKind kind) {
    return graph.operators().stream()
        .filter(operator -> operator.kind() == kind)
        .mapToInt(operator -> operator.parallelism())
        .sum();
  }

  /** Takes a checkpoint, and returns whether it has completed. */
  private boolean take(AttemptControl tasks, boolean isFinal)
      throws LocalJobException, InterruptedException {
    long id;
    synchronized (this) {
      id = ++last;
      taken.clear();
      declined = false;
    }
    tasks.tell(Orders.NONE.settle(id - 1, List.of(id)).trigger(new Barrier(id, isFinal)));
    await(() -> declined || taken.size() == graph.tasks(), Long.MAX_VALUE);
    long before;
    boolean whole;
    synchronized (this) {
      before = complete;
      whole = !declined;
      complete = whole ? id : before;
    }
    tasks.tell(Orders.NONE.settle(id, List.of()).complete(whole ? id : 0));
    if (whole) {
      directories.forget(before);
    }
    return whole;
  }

  private synchronized boolean await(BooleanSupplier what, long millis)
      throws LocalJobException, InterruptedException {
    long begun = System.nanoTime();
    while (!what.getAsBoolean()) {
      TaskFailure failed = failure;
      if (failed != null) {
        throw new LocalJobException(describe(failed), failed.thrown());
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
    directories.keep(snapshot.local());
    taken(task, snapshot);
  }

  private synchronized void taken(int task, TaskSnapshot snapshot) {
    if (snapshot.checkpointId() == last) {
      taken.add(task);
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

  @Override
  public synchronized void failed(TaskFailure what) {
    failure = what;
    notifyAll();
  }
}
