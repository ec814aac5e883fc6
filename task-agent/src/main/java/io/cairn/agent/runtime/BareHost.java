package io.cairn.agent.runtime;

import io.cairn.agent.Directories;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskSnapshots;
import io.cairn.agent.task.bare.BareMachine;
import io.cairn.agent.task.exchange.AligningTask;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.api.bare.BareStatistics;
import io.cairn.api.bare.SinkGate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the task of a bare operator to its agent's services.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators.
 */
record BareHost(
    int task, TaskSnapshots snapshots, ChainInbox inbox, ChainServices services, ClassLoader code)
    implements BareMachine.Host {

  /** Creates the host on the task's thread, whose context class loader is that of the job. */
  BareHost(int task, TaskSnapshots snapshots, ChainInbox inbox, ChainServices services) {
    this(task, snapshots, inbox, services, Thread.currentThread().getContextClassLoader());
  }

  @Override
  public void endOfInput() {
    services.listener().endOfInput(task);
  }

  @Override
  public void barrierTaken(long checkpointId) {
    services.listener().barrierTaken(task, checkpointId);
  }

  @Override
  public void committed(long checkpointId) {
    services.committed(task, checkpointId);
  }

  @Override
  public void committedInside(long checkpointId) {
    long unused = services.commits().committed(task, checkpointId);
  }

  @Override
  public void declined(long checkpointId, String reason) {
    services.listener().declined(task, checkpointId, reason);
  }

  @Override
  public void result(byte[] result) {
    services.listener().result(result);
  }

  @Override
  public void onRelease(String name, Runnable action) {
    ReleaseHooks.add(code, name, action);
  }

  @Override
  public SinkGate guardSinks(SinkGate.Sinks sinks) {
    return services.sinkGates().guard(sinks);
  }

  @Override
  public void aligning(@Nullable AligningTask progress) {
    inbox.aligning(progress);
  }

  @Override
  public Path scratchDirectory() {
    try {
      return Files.createDirectories(services.directories().spool(task));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the task's scratch directory", e);
    }
  }

  @Override
  public void deleteScratchDirectory() throws IOException {
    Directories.delete(services.directories().spool(task));
  }

  @Override
  public void watchInput(boolean watches) {
    inbox.watchInput(watches);
  }

  @Override
  public boolean hasOrders() {
    return inbox.hasOrders();
  }

  @Override
  public BareMeasurements measurements(
      TaskIdentity identity, Supplier<BareMeasurements.Aligned> alignment) {
    return new BareMeasurements() {
      @Override
      public String agentId() {
        return identity.spec().places().get(task).agentId();
      }

      @Override
      public long idleNanos() {
        return inbox.waited().idleNanos();
      }

      @Override
      public long blockedNanos() {
        return inbox.waited().blockedNanos();
      }

      @Override
      public Aligned alignment() {
        return alignment.get();
      }

      @Override
      public Supplier<Optional<BareStatistics>> statistics() {
        return services.metrics().watched().statisticsOf(identity.spec().jobId());
      }
    };
  }
}
