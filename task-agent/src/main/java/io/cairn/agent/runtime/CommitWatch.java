package io.cairn.agent.runtime;

import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskTimes;
import io.cairn.api.OperatorCode;
import io.cairn.api.bare.BareEndpoint;
import io.cairn.api.bare.BareOperator;
import io.cairn.protocol.v1.SinkWaits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Times the commits of the sinks that one attempt has on this agent. It knows when the agent heard
 * that a checkpoint had begun or completed, and keeps a {@link SinkWaitMeter} for each task with a
 * sink. This class is thread-safe.
 */
final class CommitWatch {
  /** Far fewer checkpoints run at once. A commit that lags behind more counts from the oldest. */
  private static final int MAX_REMEMBERED = 256;

  private final NavigableMap<Long, Long> startNanos = new TreeMap<>();
  private final NavigableMap<Long, Long> completionNanos = new TreeMap<>();
  private final Map<Integer, Watched> sinks = new ConcurrentHashMap<>();

  private volatile long newestCompleted;

  private record Watched(
      SinkWaitMeter meter, LongSupplier records, boolean isBare, OfChain chain) {}

  /** The sinks of one operator chain. Only the chain's thread may use an instance. */
  final class OfChain {
    /** A chain that never waits is sampled this often. */
    private static final long SAMPLE_NANOS = 1_000_000;

    private final List<Watched> own = new ArrayList<>();
    private long sampledNanos;
    private long seenCompleted;

    /** When the thread was first free after each completion. The watch's lock guards this map. */
    private final NavigableMap<Long, Long> freeNanos = new TreeMap<>();

    /** Notes the records that have arrived in a turn of the chain's loop. */
    void turnEnded(boolean goesOn) {
      if (own.isEmpty()) {
        return;
      }
      long now = System.nanoTime();
      if (seenCompleted < newestCompleted) {
        seenCompleted = newestCompleted;
        synchronized (CommitWatch.this) {
          remember(freeNanos, seenCompleted, now);
        }
      }
      if (!goesOn || now - sampledNanos >= SAMPLE_NANOS) {
        sampledNanos = now;
        for (Watched sink : own) {
          sink.meter().received(sink.records().getAsLong(), now);
        }
      }
    }
  }

  /** Begins to watch a chain. Each bare operator is watched, because it may have sinks inside. */
  OfChain watch(List<TaskIdentity> tasks, TaskTimes times, Optional<BareOperator> bare) {
    OfChain chain = new OfChain();
    for (int i = 0; i < tasks.size(); i++) {
      int stage = i;
      if (bare.isPresent() || tasks.get(i).node().code() instanceof OperatorCode.OfSink) {
        LongSupplier records = () -> bare.isPresent() ? written(bare.get()) : times.read(stage);
        Watched sink =
            new Watched(new SinkWaitMeter(System.nanoTime()), records, bare.isPresent(), chain);
        sinks.put(tasks.get(i).task(), sink);
        chain.own.add(sink);
      }
    }
    return chain;
  }

  private static long written(BareOperator operator) {
    long records = 0;
    for (BareEndpoint endpoint : operator.endpoints()) {
      records += endpoint.isSink() ? endpoint.records() : 0;
    }
    return records;
  }

  /** Notes the checkpoints that have begun or completed. */
  synchronized void told(Orders orders) {
    long now = System.nanoTime();
    orders.triggers().forEach(barrier -> remember(startNanos, barrier.checkpointId(), now));
    if (orders.completed() > 0) {
      remember(completionNanos, orders.completed(), now);
      newestCompleted = Math.max(newestCompleted, orders.completed());
    }
  }

  private static void remember(NavigableMap<Long, Long> times, long checkpointId, long nanos) {
    times.putIfAbsent(checkpointId, nanos);
    if (times.size() > MAX_REMEMBERED) {
      times.pollFirstEntry();
    }
  }

  /** Notes, on the task's thread, that it has all records before a barrier that came then. */
  void barrier(int task, long checkpointId, long reachedNanos) {
    Watched sink = sinks.get(task);
    if (sink != null) {
      sink.meter().received(sink.records().getAsLong(), reachedNanos);
      sink.meter().barrier(checkpointId, start(checkpointId, reachedNanos), reachedNanos);
    }
  }

  /** A barrier from another agent may arrive before the coordinator's message. */
  private synchronized long start(long checkpointId, long reachedNanos) {
    long told = startNanos.getOrDefault(checkpointId, reachedNanos);
    return told - reachedNanos < 0 ? told : reachedNanos;
  }

  /**
   * Notes that a task has committed, and returns the milliseconds since it could begin to. A slow
   * record that has kept its thread busy after the completion is not the sink's fault.
   */
  long committed(int task, long checkpointId) {
    long now = System.nanoTime();
    Watched sink = sinks.get(task);
    if (sink != null) {
      sink.meter().committed(checkpointId, now);
    }
    synchronized (this) {
      Map.Entry<Long, Long> free =
          sink == null ? null : sink.chain().freeNanos.ceilingEntry(checkpointId);
      Map.Entry<Long, Long> completion =
          free == null ? completionNanos.ceilingEntry(checkpointId) : free;
      return completion == null ? 0 : Math.max(0, now - completion.getValue()) / 1_000_000;
    }
  }

  /** Returns {@link SinkWaitMeter#take} of a task, or nothing if it has no sink. */
  Optional<SinkWaits> take(TaskLoad task) {
    return Optional.ofNullable(sinks.get(task.number()))
        .filter(sink -> !sink.isBare() || task.endpoints().stream().anyMatch(BareEndpoint::isSink))
        .map(sink -> sink.meter().take(System.nanoTime()));
  }
}
