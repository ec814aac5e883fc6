package io.cairn.chaos.faults.servers;

import io.cairn.process.HostPort;
import java.io.Closeable;
import java.util.List;

/**
 * A server to which a job writes its results as JSON or as rows. One thread changes it, and any
 * thread may read it. Readers go past the proxy through which jobs reach it.
 */
public interface FaultyServer extends Closeable {
  /** The number and the sum of the events of one key in one window. */
  record Result(String key, long startMillis, long count, long sum) {}

  /** Returns {@code kafka} or {@code postgres}. */
  String name();

  /** Returns the address that jobs are given, where the proxy listens. */
  HostPort address();

  /** Ends its process without a clean shutdown. */
  void crash() throws Exception;

  /** Starts it again with its data. */
  void restart() throws Exception;

  /** Lets it refuse or accept all results; reading goes on. */
  void setReadOnly(boolean readOnly) throws Exception;

  /** Lets it take results more slowly than the job makes them, or at full speed. */
  void setThrottled(boolean throttled) throws Exception;

  /** Returns how many results are visible; while it is down, the last number that was seen. */
  long delivered();

  /** Returns all results that are visible, with any duplicates. */
  List<Result> results() throws Exception;

  /** Returns the results in all dead letters, with any duplicates. */
  List<Result> deadLetters() throws Exception;

  /** Returns the beginning of the keys whose results it refuses. */
  default String refusedPrefix() {
    return "refused-by-" + name();
  }
}
