package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.plan.Vertex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.runtime.jobgraph.OperatorID;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.runtime.operators.coordination.CoordinationRequestHandler;
import org.apache.flink.runtime.operators.coordination.CoordinationResponse;
import org.apache.flink.util.FlinkException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All operator coordinators of a job. Only the control task's thread may use this class. The
 * control task stands in for Flink's JobManager.
 */
final class Coordinators {
  private static final Logger log = LoggerFactory.getLogger(Coordinators.class);

  /** How long a restart waits for coordinators that do not close, such as a stuck enumerator. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final Map<OperatorID, HostedCoordinator> all = new LinkedHashMap<>();

  /** The threads that close the coordinators, or null if that has not begun. */
  private @Nullable List<Thread> closers;

  private final AtomicInteger closed = new AtomicInteger();

  void add(HostedCoordinator coordinator) {
    all.put(coordinator.operator(), coordinator);
  }

  HostedCoordinator get(OperatorID operator) throws FlinkException {
    HostedCoordinator found = all.get(operator);
    if (found == null) {
      throw new FlinkException("the Flink operator " + operator + " has no coordinator");
    }
    return found;
  }

  /** Restores all coordinators, and only then starts them, as Flink does. */
  void start(Optional<ControlState> restored) throws Exception {
    if (restored.isPresent()) {
      ControlState state = restored.get();
      for (HostedCoordinator hosted : all.values()) {
        hosted
            .coordinator()
            .resetToCheckpoint(state.checkpointId(), state.coordinators().get(hosted.operator()));
      }
    }
    for (HostedCoordinator hosted : all.values()) {
      hosted.coordinator().start();
    }
  }

  List<HostedCoordinator> of(Vertex vertex) {
    return all.values().stream()
        .filter(hosted -> hosted.vertex().index() == vertex.index())
        .toList();
  }

  CompletableFuture<CoordinationResponse> handleRequest(
      OperatorID operator, CoordinationRequest request) throws FlinkException {
    HostedCoordinator hosted = get(operator);
    if (hosted.coordinator() instanceof CoordinationRequestHandler handler) {
      return handler.handleCoordinationRequest(request);
    }
    throw new FlinkException(
        "the coordinator of operator '" + hosted.name() + "' does not answer requests");
  }

  /**
   * Advances the snapshots for a checkpoint. As on Flink, a coordinator is asked only when the one
   * before it has taken its snapshot.
   *
   * @return whether all snapshots have been taken
   */
  boolean takeSnapshots(long checkpointId) throws Exception {
    for (HostedCoordinator hosted : all.values()) {
      if (!hosted.takeSnapshot(checkpointId)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the coordinator whose snapshot has failed, if there is one. */
  Optional<HostedCoordinator> withFailedSnapshot() {
    return all.values().stream().filter(hosted -> hosted.snapshotFailure().isPresent()).findFirst();
  }

  Map<OperatorID, byte[]> snapshots() {
    Map<OperatorID, byte[]> states = new LinkedHashMap<>();
    all.forEach(
        (operator, hosted) -> hosted.snapshot().ifPresent(one -> states.put(operator, one)));
    return states;
  }

  void releaseEvents() {
    all.values().forEach(HostedCoordinator::releaseEvents);
  }

  void completed(long checkpointId) {
    all.values().forEach(hosted -> hosted.coordinator().notifyCheckpointComplete(checkpointId));
  }

  void aborted(long checkpointId) {
    all.values().forEach(hosted -> hosted.coordinator().notifyCheckpointAborted(checkpointId));
  }

  /**
   * Begins to close all coordinators at the same time, unless that has been done. A job that ends
   * waits for them without a limit, as on Flink, because a coordinator may still be committing.
   *
   * @param wake is called whenever a coordinator has closed
   * @return whether all have closed
   */
  boolean closeInBackground(Runnable wake) {
    if (closers == null) {
      closers = new ArrayList<>();
      for (HostedCoordinator hosted : all.values()) {
        Thread thread = new Thread(() -> close(hosted, wake), "close-coordinator-" + hosted.name());
        thread.setDaemon(true);
        thread.start();
        closers.add(thread);
      }
    }
    return closed.get() == all.size();
  }

  /** Closes the coordinators because the task stops, and interrupts those that take too long. */
  void close() {
    if (closeInBackground(() -> {})) {
      return;
    }
    // Wait even if a cancellation has interrupted this thread, because the coordinators need the
    // job's class loader until they have closed.
    boolean interrupted = Thread.interrupted();
    long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
    for (Thread thread : Objects.requireNonNull(closers)) {
      try {
        TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
      } catch (InterruptedException e) {
        interrupted = true;
      }
      thread.interrupt();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void close(HostedCoordinator hosted, Runnable wake) {
    try {
      hosted.coordinator().close();
    } catch (Exception e) {
      // Log only the exception's class, because its message may quote a secret. The job need not
      // fail, because its result no longer depends on this coordinator.
      log.warn(
          "the coordinator of operator '{}' threw {} when it was closed",
          hosted.name(),
          e.getClass().getName());
    } finally {
      closed.incrementAndGet();
      wake.run();
    }
  }
}
