package io.cairn.benchmarks.sqlcluster;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** The processes of one engine, which run one job. */
interface SqlEngine extends Closeable {

  /** The longest wait for a process or a job to start. */
  Duration BOUND = Duration.ofMinutes(3);

  /** A completed checkpoint. Only an unaligned one has in-flight records. */
  record Checkpoint(
      long id,
      long beganMillis,
      long millis,
      long writtenBytes,
      long stateBytes,
      long inFlightBytes) {}

  /**
   * The memory of the process that runs the tasks.
   *
   * @param stateMebibytes what the state may take outside the heap
   */
  record Memory(int heapMebibytes, int stateMebibytes) {
    List<String> jvm() {
      return List.of(
          "-Xms" + heapMebibytes + "m",
          "-Xmx" + heapMebibytes + "m",
          "-XX:+AlwaysPreTouch",
          "-XX:+UseG1GC");
    }
  }

  /** Submits a script with a parallelism of 2. */
  void submit(String script) throws IOException, InterruptedException;

  /** Returns the ids of all processes. The one that runs the tasks comes first. */
  List<Long> pids();

  /** Returns the processor time that all processes have used. */
  default long processorNanos() {
    return pids().stream()
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  /** Returns the latest checkpoints, and fails if the job has failed or restarted. */
  List<Checkpoint> checkpoints() throws IOException, InterruptedException;

  /** Returns whether the job has processed all of its input. */
  boolean hasFinished() throws IOException, InterruptedException;

  /** Leaves the snapshots that have been taken so far out of {@link #pauses}. */
  void endWarmUp() throws IOException;

  /** Returns how many snapshots have paused a task for at most each number of milliseconds. */
  SortedMap<Double, Long> pauses() throws IOException;
}
