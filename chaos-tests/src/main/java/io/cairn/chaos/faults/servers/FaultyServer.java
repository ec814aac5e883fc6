package io.cairn.chaos.faults.servers;

import io.cairn.process.HostPort;
import java.io.Closeable;
import java.util.List;

/**
 * A server that receives a job's results, as JSON or as rows, and that can be made to fail. Jobs
 * reach the server through a proxy, but the methods that read results bypass the proxy. Only one
 * thread may inject faults, and any thread may read.
 */
public interface FaultyServer extends Closeable {
  /**
   * The result for one key and one window. Each input event has a serial number. The result holds
   * the count of the window's events and the sum of their serial numbers.
   */
  record Result(String key, long startMillis, long count, long sum) {}

  /** Returns {@code kafka} or {@code postgres}. */
  String name();

  /** Returns the address that jobs use, which is that of the proxy. */
  HostPort address();

  /** Ends the server's process without a clean shutdown. */
  void crash() throws Exception;

  /** Starts the server again with its existing data. */
  void restart() throws Exception;

  /** Makes the server refuse all results, or accept them again. Reads keep working. */
  void setReadOnly(boolean readOnly) throws Exception;

  /**
   * Makes the server accept results more slowly than the job produces them, or at full speed again.
   */
  void setThrottled(boolean throttled) throws Exception;

  /**
   * Returns how many results are visible. While the server is down, returns the last known number.
   */
  long delivered();

  /** Returns all visible results, including duplicates. */
  List<Result> results() throws Exception;

  /**
   * Returns the results that this server refused and that the job therefore wrote as dead letters.
   * The list includes duplicates.
   */
  List<Result> deadLetters() throws Exception;

  /** Returns the key prefix of the results that this server always refuses. */
  default String refusedPrefix() {
    return "refused-by-" + name();
  }
}
