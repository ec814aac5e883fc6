package io.cairn.agent.runtime;

import io.cairn.agent.task.TaskIdentity;
import io.cairn.api.TaskMetrics;
import io.cairn.api.bare.BareMeasurements;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.distribution.TimeWindowMax;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The metrics that the user code of one task has registered. They appear on the agent's metrics
 * page until the task ends.
 */
final class TaskMeters implements TaskMetrics, AutoCloseable {
  private static final String PREFIX = "cairn.user.";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,63}");
  private static final PrometheusNamingConvention NAMES = new PrometheusNamingConvention();

  private final UserMetrics all;
  private final int task;
  private final String labels;
  private final Map<String, Metric> kept = new LinkedHashMap<>();
  private boolean closed;

  /** A metric, which can render its current value as lines of the metrics page. */
  private interface Metric {
    /** Returns the kind of the metric, for error messages. */
    String kind();

    List<UserMetrics.Sample> samples(String labels);
  }

  TaskMeters(UserMetrics all, TaskIdentity task) {
    this.all = all;
    this.task = task.task();
    this.labels =
        "{job_id=\"%d\",task=\"%s/%d\"}"
            .formatted(task.spec().jobId(), task.node().id(), task.instance());
    all.add(this);
  }

  @Override
  public Counter counter(String name) {
    return keep(name, "counter", Counted.class, Counted::new);
  }

  @Override
  public Gauge gauge(String name) {
    return keep(name, "gauge", Measured.class, Measured::new);
  }

  @Override
  public Timer timer(String name) {
    return keep(name, "timer", Timed.class, Timed::new);
  }

  private synchronized <F extends Metric> F keep(
      String name, String kind, Class<F> type, Function<String, F> make) {
    Metric known = kept.get(name);
    if (known != null) {
      if (!known.kind().equals(kind)) {
        throw new IllegalArgumentException(
            "metric '%s' is a %s already, and cannot be a %s".formatted(name, known.kind(), kind));
      }
      return type.cast(known);
    }
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("metric name '" + name + "' must match " + NAME);
    }
    if (closed) {
      throw new IllegalStateException(
          "metric '" + name + "' cannot be registered after the task has ended");
    }
    if (kept.size() >= MOST) {
      throw new IllegalArgumentException(
          ("metric '%s' is one too many: a task has at most %d metrics; values that differ"
                      + " per record belong")
                  .formatted(name, MOST)
              + " in state or in the output");
    }
    F made = make.apply(name);
    kept.put(name, made);
    return made;
  }

  /** Returns the number of the task in its job. */
  int task() {
    return task;
  }

  /** Returns the value of a counter, or 0 if the task has no counter of that name. */
  synchronized long count(String name) {
    return kept.get(name) instanceof Counted counted ? counted.sum.sum() : 0;
  }

  synchronized List<UserMetrics.Sample> samples() {
    List<UserMetrics.Sample> samples = new ArrayList<>();
    kept.values().forEach(metric -> samples.addAll(metric.samples(labels)));
    return samples;
  }

  /** Removes the task's metrics from the page. */
  @Override
  public synchronized void close() {
    closed = true;
    all.remove(this);
  }

  private static final class Counted implements Counter, BareMeasurements.FallingCounter, Metric {
    private final String shown;
    private final LongAdder sum = new LongAdder();
    private volatile String type = "counter";

    Counted(String name) {
      this.shown = NAMES.name(PREFIX + name, Meter.Type.COUNTER) + "_total";
    }

    @Override
    public void add(long more) {
      sum.add(Math.max(0, more));
    }

    @Override
    public void subtract(long less) {
      type = "gauge";
      sum.add(-less);
    }

    @Override
    public String kind() {
      return "counter";
    }

    @Override
    public List<UserMetrics.Sample> samples(String labels) {
      String value = Double.toString((double) sum.sum());
      return List.of(new UserMetrics.Sample(shown, type, shown, labels, value));
    }
  }

  private static final class Measured implements Gauge, Metric {
    private final String shown;
    private volatile double value;

    Measured(String name) {
      this.shown = NAMES.name(PREFIX + name, Meter.Type.GAUGE);
    }

    @Override
    public void set(double now) {
      value = now;
    }

    @Override
    public String kind() {
      return "gauge";
    }

    @Override
    public List<UserMetrics.Sample> samples(String labels) {
      double now = value;
      String text = Double.isInfinite(now) ? (now > 0 ? "+Inf" : "-Inf") : Double.toString(now);
      return List.of(new UserMetrics.Sample(shown, "gauge", shown, labels, text));
    }
  }

  private static final class Timed implements Timer, Metric {
    /**
     * The length of one time bucket. A timer reports the maximum of the last three buckets, which
     * cover one minute.
     */
    private static final long ROTATE_MILLIS = 20_000;

    private static final int BUCKETS = 3;

    private final String shown;
    private final LongAdder count = new LongAdder();
    private final LongAdder nanos = new LongAdder();
    private final TimeWindowMax longest = new TimeWindowMax(Clock.SYSTEM, ROTATE_MILLIS, BUCKETS);

    Timed(String name) {
      this.shown = NAMES.name(PREFIX + name, Meter.Type.TIMER);
    }

    @Override
    public void recordNanos(long took) {
      if (took >= 0) {
        count.increment();
        nanos.add(took);
        longest.record((double) took, TimeUnit.NANOSECONDS);
      }
    }

    @Override
    public String kind() {
      return "timer";
    }

    @Override
    public List<UserMetrics.Sample> samples(String labels) {
      String sum = Double.toString(nanos.sum() / 1e9);
      String max = Double.toString(longest.poll(TimeUnit.SECONDS));
      return List.of(
          new UserMetrics.Sample(shown, "summary", shown + "_count", labels, "" + count.sum()),
          new UserMetrics.Sample(shown, "summary", shown + "_sum", labels, sum),
          new UserMetrics.Sample(shown + "_max", "gauge", shown + "_max", labels, max));
    }
  }
}
