package io.cairn.coordinator.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts and times HTTP requests. This class is thread-safe. */
public final class HttpMeters {
  /**
   * The HTTP methods that get their own value of the {@code method} label. All other methods share
   * one value, because a client could otherwise create any number of time series.
   */
  private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PATCH", "DELETE");

  private final MeterRegistry registry;
  private final Map<String, Timer> timers = new ConcurrentHashMap<>();

  public HttpMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  public void answered(String method, int status, long nanos) {
    String known = METHODS.contains(method) ? method : "OTHER";
    timers
        .computeIfAbsent(known + status, first -> timer(known, status))
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  private Timer timer(String method, int status) {
    return Timer.builder("cairn.http.requests")
        .description("Time from the arrival of a request under /api/v1 to its answer")
        .tag("method", method)
        .tag("status", Integer.toString(status))
        .register(registry);
  }
}
