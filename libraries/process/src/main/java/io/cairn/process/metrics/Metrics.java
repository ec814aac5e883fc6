package io.cairn.process.metrics;

import io.cairn.process.VisibleText;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The meters of one process. Any thread; a page is made under this object's lock, one at a time.
 *
 * <p>Most figures are not counted as they happen but read when somebody asks: a source is told
 * before each page, and sets the meters that it has registered.
 */
public final class Metrics implements AutoCloseable {
  /** What {@link #page} returns, for the header Content-Type. */
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<Runnable> sources = new ArrayList<>();
  private final List<Supplier<String>> others = new ArrayList<>();
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private volatile Supplier<Instant> certificateEnd = () -> Instant.MAX;
  private boolean closed;

  private Metrics() {
    registry.config().meterFilter(new VisibleLabels());
  }

  /** Labels are read in tables and lines too; the format itself minds line breaks only. */
  private static final class VisibleLabels implements MeterFilter {
    @Override
    public Meter.Id map(Meter.Id id) {
      for (Tag tag : id.getTagsAsIterable()) {
        if (!VisibleText.of(tag.getValue()).equals(tag.getValue())) {
          return id.replaceTags(
              id.getTags().stream()
                  .map(any -> Tag.of(any.getKey(), VisibleText.of(any.getValue())))
                  .toList());
        }
      }
      return id;
    }
  }

  /** With what the JVM and the system say of this process. */
  public static Metrics ofThisProcess() {
    Metrics metrics = new Metrics();
    new ClassLoaderMetrics().bindTo(metrics.registry);
    new JvmMemoryMetrics().bindTo(metrics.registry);
    new JvmThreadMetrics().bindTo(metrics.registry);
    new ProcessorMetrics().bindTo(metrics.registry);
    new UptimeMetrics().bindTo(metrics.registry);
    new FileDescriptorMetrics().bindTo(metrics.registry);
    metrics.collections.bindTo(metrics.registry);
    metrics.gauge(
        "clock",
        "seconds",
        "This process's clock, since 1970: whoever scrapes several sees which differs",
        () -> System.currentTimeMillis() / 1e3);
    metrics.gauge(
        "certificate.end",
        "seconds",
        "When this process's certificate ends, since 1970; +Inf without TLS",
        metrics::certificateEndSeconds);
    return metrics;
  }

  /** Tells when the process's own certificate ends; it is asked for each page. */
  public void certificateEnds(Supplier<Instant> end) {
    certificateEnd = end;
  }

  private double certificateEndSeconds() {
    Instant end = certificateEnd.get();
    return end.equals(Instant.MAX) ? Double.POSITIVE_INFINITY : end.getEpochSecond();
  }

  /** Where meters are registered. */
  public MeterRegistry registry() {
    return registry;
  }

  /** Adds the figure {@code cairn.NAME}, which is asked for each page. */
  public void gauge(String name, String what, Supplier<Number> value) {
    gauge(name, null, what, value);
  }

  /** The same with a unit, {@code bytes} or {@code seconds}, which ends its name. */
  public void gauge(String name, @Nullable String unit, String what, Supplier<Number> value) {
    Gauge.builder("cairn." + name, value).description(what).baseUnit(unit).register(registry);
  }

  /** Adds a source; it runs on the thread that asks for a page and must be quick. */
  public synchronized void source(Runnable beforePage) {
    sources.add(beforePage);
  }

  /**
   * Adds figures that others name: they have no meters here, as one name with two meanings breaks
   * the whole page. In the same format, for its end.
   */
  public synchronized void append(Supplier<String> figures) {
    others.add(figures);
  }

  /** All figures as they are now, in Prometheus' text format 0.0.4. */
  public synchronized String page() {
    if (closed) {
      return "";
    }
    sources.forEach(Runnable::run);
    StringBuilder page = new StringBuilder(registry.scrape());
    others.forEach(figures -> page.append(figures.get()));
    return page.toString();
  }

  /** Waits for a page that is being made; later ones are empty. Idempotent. */
  @Override
  public synchronized void close() {
    closed = true;
    collections.close();
    registry.close();
  }
}
