package io.cairn.process.metrics;

import io.cairn.process.Release;
import io.cairn.process.text.VisibleText;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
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
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleToLongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the metrics of one process and renders them for Prometheus. The response to one scrape is
 * called a <i>page</i>. This class is thread-safe and renders one page at a time.
 *
 * <p>Most metrics are not updated continuously. Instead, callbacks registered with {@link #source}
 * update them just before each page is rendered.
 */
public final class Metrics implements AutoCloseable {
  /** The HTTP content type of {@link #page}. */
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final List<Runnable> sources = new ArrayList<>();
  private final List<Supplier<String>> others = new ArrayList<>();
  private final JvmGcMetrics collections = new JvmGcMetrics();
  private volatile Supplier<Instant> certificateEnd = () -> Instant.MAX;
  private volatile Supplier<Instant> authorityEnd = () -> Instant.MAX;
  private boolean closed;

  private Metrics() {
    registry.config().meterFilter(new VisibleLabels());
  }

  /**
   * Escapes control characters in label values, because these values are also shown in tables and
   * terminals. The Prometheus format itself escapes no control characters except line breaks.
   */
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

  /** Returns an instance with the standard metrics of the JVM and the operating system. */
  public static Metrics ofThisProcess() {
    Metrics metrics = new Metrics();
    new ClassLoaderMetrics().bindTo(metrics.registry);
    new JvmMemoryMetrics().bindTo(metrics.registry);
    new JvmThreadMetrics().bindTo(metrics.registry);
    new ProcessorMetrics().bindTo(metrics.registry);
    new UptimeMetrics().bindTo(metrics.registry);
    new FileDescriptorMetrics().bindTo(metrics.registry);
    metrics.collections.bindTo(metrics.registry);
    Gauge.builder("cairn.release", () -> 1)
        .description("Always 1; the label names the release that this process runs")
        .tag("version", Release.name())
        .register(metrics.registry);
    metrics.gauge(
        "clock",
        "seconds",
        "This process's wall clock as Unix time; compare it across processes to detect clock skew",
        () -> System.currentTimeMillis() / 1e3);
    metrics.gauge(
        "certificate.end",
        "seconds",
        "Expiry time of this process's certificate as Unix time; +Inf without TLS",
        () -> seconds(metrics.certificateEnd.get()));
    metrics.gauge(
        "authority.end",
        "seconds",
        "Expiry time of the authority of this process's certificate as Unix time; +Inf without TLS",
        () -> seconds(metrics.authorityEnd.get()));
    return metrics;
  }

  /**
   * Sets the supplier of the expiry time of this process's certificate. The supplier is called each
   * time a page is rendered.
   */
  public void certificateEnds(Supplier<Instant> end) {
    certificateEnd = end;
  }

  /** Sets the supplier of the expiry time of that certificate's authority. */
  public void authorityEnds(Supplier<Instant> end) {
    authorityEnd = end;
  }

  private static double seconds(Instant end) {
    return end.equals(Instant.MAX) ? Double.POSITIVE_INFINITY : end.getEpochSecond();
  }

  /** Returns the registry in which meters are registered. */
  public MeterRegistry registry() {
    return registry;
  }

  /** Adds the gauge {@code cairn.NAME}. Its value is read for each page. */
  public void gauge(String name, String what, Supplier<Number> value) {
    gauge(name, null, what, value);
  }

  /** Adds a gauge whose name ends in a unit, which is {@code bytes} or {@code seconds}. */
  public void gauge(String name, @Nullable String unit, String what, Supplier<Number> value) {
    Gauge.builder("cairn." + name, value).description(what).baseUnit(unit).register(registry);
  }

  /** Adds the counter {@code cairn.NAME}. Its value is read for each page. */
  public void counter(String name, String what, LongSupplier value) {
    // The registry refers only weakly to the counted object, but strongly to the function.
    FunctionCounter.builder("cairn." + name, this, unused -> (double) value.getAsLong())
        .description(what)
        .register(registry);
  }

  /**
   * One series of a histogram that is counted elsewhere.
   *
   * @param upTo returns how many values are at most the given one
   */
  public record Series(Tags tags, DoubleToLongFunction upTo, double sum) {}

  /** Adds the histogram {@code cairn_NAME}. Its series are read for each page. */
  public void histogram(
      String name, String what, List<Double> bounds, Supplier<List<Series>> series) {
    List<Double> all = Stream.concat(bounds.stream(), Stream.of(Double.POSITIVE_INFINITY)).toList();
    Collector collector =
        () -> {
          HistogramSnapshot.Builder histogram =
              HistogramSnapshot.builder().name("cairn_" + name).help(what);
          series.get().forEach(one -> histogram.dataPoint(point(one, all)));
          return histogram.build();
        };
    registry.getPrometheusRegistry().register(collector);
  }

  private static HistogramDataPointSnapshot point(Series series, List<Double> bounds) {
    ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
    long below = 0;
    for (double bound : bounds) {
      long upTo = series.upTo().applyAsLong(bound);
      buckets.bucket(bound, upTo - below);
      below = upTo;
    }
    Labels.Builder labels = Labels.builder();
    series.tags().forEach(tag -> labels.label(tag.getKey(), VisibleText.of(tag.getValue())));
    return HistogramDataPointSnapshot.builder()
        .classicHistogramBuckets(buckets.build())
        .sum(series.sum())
        .labels(labels.build())
        .build();
  }

  /** Adds the counters of what this process's log and event history have dropped. */
  public void countDropped(LongSupplier logLines, LongSupplier historyWrites) {
    counter("log.dropped", "Log lines that were dropped", logLines);
    counter("history.dropped", "Writes to the event history that were dropped", historyWrites);
  }

  /** Adds a callback that runs before each page, on the requesting thread. It must be quick. */
  public synchronized void source(Runnable beforePage) {
    sources.add(beforePage);
  }

  /**
   * Adds text in the Prometheus format to the end of each page. This is for metrics with
   * user-defined names. Such metrics are kept out of the registry. If the registry held two
   * conflicting metrics with the same name, it could not render the page at all.
   */
  public synchronized void append(Supplier<String> text) {
    others.add(text);
  }

  /** Returns the current values of all metrics in the Prometheus text format 0.0.4. */
  public synchronized String page() {
    if (closed) {
      return "";
    }
    sources.forEach(Runnable::run);
    StringBuilder page = new StringBuilder(registry.scrape());
    others.forEach(text -> page.append(text.get()));
    return page.toString();
  }

  /**
   * Closes the registry, after waiting for any page that is being rendered. Later pages are empty.
   * A second call has no effect.
   */
  @Override
  public synchronized void close() {
    closed = true;
    collections.close();
    registry.close();
  }
}
