package io.cairn.coordinator.metrics;

import io.cairn.coordinator.session.SessionLoad;
import io.cairn.process.metrics.Metrics;
import io.micrometer.core.instrument.FunctionCounter;
import java.util.function.Supplier;

/** Figures of the sessions that this coordinator has with agents, and of how it pushes back. */
public final class SessionMeters {
  private SessionMeters() {}

  /** Registers them. */
  public static void register(Metrics metrics, Supplier<SessionLoad> load) {
    metrics.gauge("sessions", "Sessions with agents", () -> load.get().sessions());
    metrics.gauge(
        "sessions.held",
        "Connections from which nothing is read, lest too much waits",
        () -> load.get().held());
    metrics.gauge(
        "sessions.waiting",
        "bytes",
        "What agents have sent and is not settled",
        () -> load.get().waitingBytes());
    // The counter alone would not keep its source: the gauges do.
    FunctionCounter.builder("cairn.sessions.push.backs", load, l -> l.get().pushBacks())
        .description("How often reading from a connection was stopped")
        .register(metrics.registry());
  }
}
