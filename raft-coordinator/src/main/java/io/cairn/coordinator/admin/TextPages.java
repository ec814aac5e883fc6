package io.cairn.coordinator.admin;

import io.cairn.coordinator.http.Reply;
import io.cairn.process.Daemons;
import io.cairn.process.Futures;
import io.cairn.process.metrics.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;

/**
 * What is served as text: the figures, and the description of this interface. Figures are collected
 * on a thread of their own, one page after the other.
 */
final class TextPages implements AutoCloseable {
  /** Where the figures are. */
  static final String METRICS = "/metrics";

  /** Where the description is. */
  static final String OPENAPI = "/api/v1/openapi.yaml";

  /** Pages that wait: each takes some milliseconds. */
  private static final int QUEUE = 32;

  private final Metrics metrics;
  private final Reply openapi = new Reply(200, "application/yaml", stored("openapi.yaml"));
  private final ExecutorService thread = Daemons.pool("admin-metrics", 1, QUEUE);

  TextPages(Metrics metrics) {
    this.metrics = metrics;
  }

  CompletableFuture<Reply> figures() {
    return Futures.call(thread, () -> new Reply(200, Metrics.CONTENT_TYPE, metrics.page()));
  }

  Reply openapi() {
    return openapi;
  }

  /** It belongs to the jar. */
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
