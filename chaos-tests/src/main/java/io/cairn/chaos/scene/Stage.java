package io.cairn.chaos.scene;

import io.cairn.chaos.faults.clock.FakeClock;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.cli.cluster.Surroundings;
import java.io.IOException;
import java.util.Optional;

/**
 * What processes find around them and what can fail of it: one for processes of this machine, one
 * for containers. Of the thread that starts processes.
 */
public interface Stage extends Surroundings, AutoCloseable {
  /** The links between processes; empty when no fault of them was asked for. */
  Optional<FaultNetwork> network();

  /** The wall clock of a coordinator, if it can be set. */
  default Optional<FakeClock> clock(String coordinator) {
    return Optional.empty();
  }

  /** What a process has its data on, if it can fail. */
  default Optional<SmallDisk> disk(String process) {
    return Optional.empty();
  }

  /**
   * Where the kernel of this machine knows, or last knew, a process.
   *
   * @param child the process that was started for it
   */
  default long pid(String id, long child) {
    return child;
  }

  @Override
  void close() throws IOException;
}
