package io.cairn.coordinator.admin;

import io.cairn.coordinator.http.Reply;
import io.cairn.process.metrics.Metrics;
import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Futures;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * Serves the two text pages: the metrics and the OpenAPI description. The metrics are collected on
 * a dedicated thread, for one request at a time.
 */
final class TextPages implements AutoCloseable {
  /** The path of the metrics. */
  static final String METRICS = "/metrics";

  /** The path of the OpenAPI description. */
  static final String OPENAPI = "/api/v1/openapi.yaml";

  /** The maximum number of requests for metrics that may wait. Each takes a few milliseconds. */
  private static final int QUEUE = 32;

  private final Metrics metrics;
  private final Reply openapi = new Reply(200, "application/yaml", stored("openapi.yaml"));
  private final ExecutorService thread = Daemons.pool("admin-metrics", 1, QUEUE);

  TextPages(Metrics metrics) {
    this.metrics = metrics;
  }

  CompletableFuture<Reply> metrics() {
    return Futures.call(thread, () -> new Reply(200, Metrics.CONTENT_TYPE, metrics.page()));
  }

  Reply openapi() {
    return openapi;
  }

  /** Reads a resource from the coordinator's jar. */
  private static String stored(String name) {
    try (InputStream in = TextPages.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is missing in the jar");
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
