package io.cairn.coordinator.metrics;

import io.cairn.coordinator.session.SessionLoad;
import io.cairn.process.metrics.Metrics;
import io.micrometer.core.instrument.FunctionCounter;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The metrics of this coordinator's sessions with agents, including backpressure. */
public final class SessionMeters {
  private SessionMeters() {}

  /** Registers the metrics. */
  public static void register(
      Metrics metrics, Supplier<SessionLoad> load, LongSupplier leaseMillis) {
    metrics.gauge("sessions", "Sessions with agents", () -> load.get().sessions());
    metrics.gauge(
        "sessions.lease",
        "seconds",
        "How long an agent may currently stay silent before it is declared lost",
        () -> leaseMillis.getAsLong() / 1e3);
    metrics.gauge(
        "sessions.held",
        "Agent connections whose reading is paused for backpressure",
        () -> load.get().held());
    metrics.gauge(
        "sessions.waiting",
        "bytes",
        "Size of the agents' messages that are received but not fully processed yet",
        () -> load.get().waitingBytes());
    // A FunctionCounter holds only a weak reference to the supplier. The gauges above keep the
    // supplier from being garbage collected.
    FunctionCounter.builder("cairn.sessions.push.backs", load, l -> l.get().pushBacks())
        .description("How often reading from an agent's connection was paused for backpressure")
        .register(metrics.registry());
  }
}
