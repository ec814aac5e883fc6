package io.cairn.coordinator.admin;

import io.cairn.process.health.EssentialThreads;
import io.cairn.process.metrics.Metrics;
import java.util.function.Consumer;

/**
 * The destinations of the HTTP server's metrics and audit log.
 *
 * @param metrics the registry that is served at {@code /metrics}, and in which requests are counted
 * @param auditLines receives one line of JSON per command, on a thread that may block
 * @param essential watches the threads that answer commands, and decides the answer of {@code
 *     /live}
 */
public record Observation(
    Metrics metrics, Consumer<String> auditLines, EssentialThreads essential) {
  /** Returns a new registry of metrics, and no audit log. */
  public static Observation none() {
    return new Observation(Metrics.ofThisProcess(), line -> {}, new EssentialThreads());
  }
}
