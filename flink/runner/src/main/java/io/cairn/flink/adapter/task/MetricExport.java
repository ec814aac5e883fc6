package io.cairn.flink.adapter.task;

import io.cairn.api.InputProgress;
import io.cairn.api.TaskMetrics;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.api.bare.BareStatus;
import io.cairn.flink.adapter.metrics.JobReporters;
import io.cairn.flink.adapter.version.FlinkInterfaces;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.metrics.Histogram;
import org.apache.flink.metrics.Meter;
import org.apache.flink.metrics.Metric;
import org.apache.flink.metrics.View;
import org.apache.flink.runtime.metrics.groups.AbstractMetricGroup;
import org.apache.flink.runtime.metrics.scope.ScopeFormat;
import org.apache.flink.runtime.metrics.scope.ScopeFormats;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies Flink's metrics to the metrics of Cairn's task, and passes them on to the job's reporters.
 * This class is thread-safe.
 *
 * <p>Flink registers hundreds of metrics for a subtask, and Cairn's task has room for {@value
 * TaskMetrics#MOST}. So this class leaves out what Cairn measures itself, and rates that follow
 * from a counter. The metrics of single splits and of client libraries may use only a part of the
 * room, so that the job's own metrics and the standard metrics of connectors always find a place.
 *
 * <p>A metric is named after its groups below the operator: {@code numLateRecordsDropped} becomes
 * {@code flink_num_late_records_dropped}. If several operators of the chain use one name, the later
 * ones get a number as a suffix.
 *
 * <p>Two of Flink's standard metrics also feed what Cairn shows for every job: {@code
 * pendingRecords} is the lag of a source, and {@code numLateRecordsDropped} raises the alarm for
 * late records.
 */
final class MetricExport implements FlinkInterfaces.Metrics {
  private static final Logger log = LoggerFactory.getLogger(MetricExport.class);

  /** The time between two calls of {@link #publish}, which Flink's meters rely on. */
  static final long INTERVAL_MILLIS = View.UPDATE_INTERVAL_SECONDS * 1_000L;

  /** The number of metrics that splits and client libraries may have together. */
  static final int MOST_DETAILS = 30;

  /** The number of registered metrics that are remembered, whether or not they are exported. */
  private static final int MOST_CANDIDATES = 100_000;

  /**
   * The maximum length of a metric's name without its suffix. Cairn allows 64 characters, and a
   * suffix such as {@code _p99_12} must fit.
   */
  private static final int MOST_NAME_LENGTH = 56;

  private static final ScopeFormats SCOPES = ScopeFormats.fromConfig(new Configuration());

  private static final Set<String> OF_TASK =
      Set.of(
          "numRecordsIn",
          "numRecordsOut",
          "numBytesIn",
          "numBytesOut",
          "numFiredTimers",
          "currentInputWatermark");

  /**
   * The metrics that every operator has. They are not exported, because the task's metrics take
   * their place.
   */
  private static final Set<String> OF_EVERY_OPERATOR =
      Set.of(
          "numRecordsIn",
          "numRecordsOut",
          "numBytesIn",
          "numBytesOut",
          "numRecordsInPerSecond",
          "numRecordsOutPerSecond",
          "numBytesInPerSecond",
          "numBytesOutPerSecond",
          "currentInputWatermark",
          "currentOutputWatermark",
          "currentInput1Watermark",
          "currentInput2Watermark");

  private static final Set<String> DETAIL_GROUPS =
      Set.of("split", "partition", "shardId", "KafkaConsumer", "KafkaProducer", "latency");

  /** The name of the counter that Cairn reads to raise the alarm for late records. */
  private static final String LATE_RECORDS = "late_records";

  /**
   * The suffix of the names of Flink's counters of late records. A join has one such counter for
   * each input.
   */
  private static final String FLINK_LATE_RECORDS = "num_late_records_dropped";

  private static final String FLINK_PENDING_RECORDS = "flink_pending_records";
  private static final String FLINK_RECORDS_IN = "flink_num_records_in";

  /** The maximum number of exported metrics. One place is kept free for {@link #LATE_RECORDS}. */
  private static final int MOST_EXPORTS = TaskMetrics.MOST - 1;

  private final TaskMetrics target;
  private final @Nullable SubtaskReporting reporting;

  /** The limits that have been reached, so that each causes only one warning. */
  private final Set<Integer> reachedLimits = ConcurrentHashMap.newKeySet();

  private final Map<String, LongSupplier> replaced = new ConcurrentHashMap<>();
  private volatile BareStatus statusOfSource = BareStatus.NONE;

  // The next two fields are guarded by the monitor of the map. No metric is read under that
  // monitor, because Flink's classes register metrics while they hold locks that their gauges may
  // need.
  private final Map<Key, Candidate> candidates = new HashMap<>();
  private long registrations;

  // These fields are guarded by this object.
  private final Map<String, Export> exports = new HashMap<>();
  private int details;
  private long lateRecords;

  /** Identifies a registration. Metric groups are compared by identity. */
  private record Key(AbstractMetricGroup<?> group, String name) {}

  private static final class Candidate {
    final Metric metric;
    final String name;
    final boolean wanted;
    final boolean detail;
    final long order;
    final Map<String, Export> exports = new HashMap<>();
    volatile boolean unregistered;

    Candidate(Metric metric, String name, boolean wanted, boolean detail, long order) {
      this.metric = metric;
      this.name = name;
      this.wanted = wanted;
      this.detail = detail;
      this.order = order;
    }
  }

  /**
   * One of Cairn's metrics. Cairn cannot remove a metric. So when the Flink metric that feeds it is
   * unregistered, a later Flink metric with the same name may take its place.
   */
  private static final class Export {
    final TaskMetrics.@Nullable Counter counter;
    final TaskMetrics.@Nullable Gauge gauge;
    Candidate owner;
    long counted;

    Export(TaskMetrics target, String name, Candidate owner) {
      boolean counts = owner.metric instanceof Counter;
      this.counter = counts ? target.counter(name) : null;
      this.gauge = counts ? null : target.gauge(name);
      this.owner = owner;
    }

    boolean isFreeFor(Candidate next) {
      return owner.unregistered && (counter != null) == next.metric instanceof Counter;
    }

    void update(Number value) {
      if (counter != null && value.longValue() > counted) {
        counter.add(value.longValue() - counted);
        counted = value.longValue();
      } else if (value.longValue() < counted
          && counter instanceof BareMeasurements.FallingCounter falling) {
        falling.subtract(counted - value.longValue());
        counted = value.longValue();
      } else if (gauge != null) {
        gauge.set(value.doubleValue());
      }
    }
  }

  MetricExport(TaskMetrics target, @Nullable SubtaskReporting reporting) {
    this.target = target;
    this.reporting = reporting;
  }

  /**
   * Makes Cairn's series count what the chain's source reads or its sinks write, on a side on which
   * the chain has no edge. Flink's task counts only the records of edges.
   */
  void count(Endpoints endpoints, boolean hasInputs, boolean hasOutputs) {
    if (!hasInputs) {
      replaced.put(FLINK_RECORDS_IN, () -> endpoints.total(false));
    }
    if (!hasOutputs) {
      replaced.put("flink_num_records_out", () -> endpoints.total(true));
    }
  }

  @Override
  @SuppressWarnings("rawtypes") // as in Flink 1.20
  public void register(Metric metric, String name, AbstractMetricGroup group) {
    if (reporting != null) {
      reporting.add(metric, name, group);
    }
    boolean ofOperator = group.getAllVariables().containsKey("<operator_name>");
    ScopeFormat format =
        ofOperator ? getScopeFormats().getOperatorFormat() : getScopeFormats().getTaskFormat();
    List<String> path = new ArrayList<>(Arrays.asList(group.getScopeComponents()));
    path.subList(0, Math.min(format.format().split("\\.").length, path.size())).clear();
    boolean wanted =
        !path.isEmpty()
            || (ofOperator ? !OF_EVERY_OPERATOR.contains(name) : OF_TASK.contains(name));
    boolean detail = !Collections.disjoint(path, DETAIL_GROUPS);
    path.add(name);
    synchronized (candidates) {
      if ((wanted || metric instanceof View) && candidates.size() < MOST_CANDIDATES) {
        candidates.put(
            new Key(group, name),
            new Candidate(metric, nameOf(path), wanted, detail, registrations++));
      }
    }
  }

  @Override
  @SuppressWarnings("rawtypes") // as in Flink 1.20
  public void unregister(Metric metric, String name, AbstractMetricGroup group) {
    if (reporting != null) {
      reporting.reporters().unregister(metric, name, group);
    }
    synchronized (candidates) {
      Candidate removed = candidates.remove(new Key(group, name));
      if (removed != null) {
        removed.unregistered = true;
      }
    }
  }

  /** Copies the current values. */
  synchronized void publish() {
    if (reporting != null) {
      reporting.sample();
    }
    List<Candidate> all;
    synchronized (candidates) {
      all = new ArrayList<>(candidates.values());
    }
    all.sort(
        Comparator.<Candidate, Boolean>comparing(of -> of.detail).thenComparing(of -> of.order));
    Set<Metric> updated = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Candidate candidate : all) {
      if (candidate.metric instanceof View view && updated.add(candidate.metric)) {
        JobReporters.update(view);
      }
      if (candidate.wanted && (isNameExported(candidate) || hasRoomFor(candidate))) {
        valuesOf(candidate).forEach((suffix, value) -> export(candidate, suffix, value));
      }
    }
    for (Export export : exports.values()) {
      if (export.gauge != null && export.owner.unregistered) {
        export.gauge.set(Double.NaN); // Its last value would pass for a current one.
      }
    }
    countLateRecords(all);
    Optional<InputProgress> progress =
        valueOf(all, FLINK_PENDING_RECORDS)
            .filter(left -> left >= 0)
            .map(left -> new InputProgress(valueOf(all, FLINK_RECORDS_IN).orElse(0L), left));
    statusOfSource = new BareStatus(progress, Optional.empty(), false);
  }

  /**
   * Returns the lag that the subtask's source had at the last {@link #publish}, if the source
   * reports its lag.
   */
  BareStatus statusOfSource() {
    return statusOfSource;
  }

  private void countLateRecords(List<Candidate> all) {
    long total = 0;
    for (Candidate candidate : all) {
      if (candidate.name.endsWith(FLINK_LATE_RECORDS) && candidate.metric instanceof Counter late) {
        total += late.getCount();
      }
    }
    if (total > lateRecords) {
      target.counter(LATE_RECORDS).add(total - lateRecords);
      lateRecords = total;
    }
  }

  /** Returns the value of the first metric with this name. */
  private Optional<Long> valueOf(List<Candidate> all, String name) {
    return all.stream()
        .filter(candidate -> candidate.wanted && candidate.name.equals(name))
        .findFirst()
        .map(candidate -> valuesOf(candidate).get(""))
        .map(Number::longValue);
  }

  /** Returns whether the candidate is exported, or may replace an export with the same name. */
  private boolean isNameExported(Candidate candidate) {
    return !candidate.exports.isEmpty()
        || exports.containsKey(candidate.name)
        || exports.containsKey(candidate.name + "_p50");
  }

  private boolean hasRoomFor(Candidate candidate) {
    boolean full = exports.size() >= MOST_EXPORTS;
    if (!full && (!candidate.detail || details < MOST_DETAILS)) {
      return true;
    }
    int limit = full ? MOST_EXPORTS : MOST_DETAILS;
    if (reachedLimits.add(limit)) {
      log.warn(
          "the agent serves at most {} metrics of {}, so it leaves out {} and further ones; a"
              + " reporter in metrics.reporter.* gets all",
          limit,
          full ? "a task" : "a task's splits and clients",
          candidate.name);
    }
    return false;
  }

  private void export(Candidate candidate, String suffix, Number value) {
    Export export = candidate.exports.get(suffix);
    for (int number = 1; export == null; number++) {
      String name = candidate.name + suffix + (number == 1 ? "" : "_" + number);
      Export known = exports.get(name);
      if (known == null) {
        if (!hasRoomFor(candidate)) {
          return;
        }
        export = new Export(target, name, candidate);
        exports.put(name, export);
        details += candidate.detail ? 1 : 0;
      } else if (known.isFreeFor(candidate)) {
        export = known;
        export.owner = candidate;
        export.counted = 0;
      }
    }
    candidate.exports.put(suffix, export);
    export.update(value);
  }

  /** Returns the numbers that a metric has now, by the suffixes of their names. */
  private Map<String, Number> valuesOf(Candidate candidate) {
    Metric metric = candidate.metric;
    try {
      if (metric instanceof Counter counter) {
        return Map.of("", replaced.getOrDefault(candidate.name, counter::getCount).getAsLong());
      } else if (metric instanceof Meter meter) {
        return Map.of("", meter.getRate());
      } else if (metric instanceof Histogram histogram) {
        var statistics = histogram.getStatistics();
        return Map.of("_p50", statistics.getQuantile(0.5), "_p99", statistics.getQuantile(0.99));
      }
      Object value = metric instanceof Gauge<?> gauge ? gauge.getValue() : null;
      if (value instanceof Boolean flag) {
        return Map.of("", flag ? 1 : 0);
      }
      return value instanceof Number number ? Map.of("", number) : Map.of();
    } catch (RuntimeException e) {
      // A gauge reads its operator's fields without a lock. As in Flink, its failure is harmless.
      return Map.of();
    }
  }

  private static String nameOf(List<String> path) {
    String name =
        String.join("_", path)
            .replaceAll("([a-z0-9])([A-Z])", "$1_$2")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "_");
    String prefix = "flink_";
    // Cut a long name at its beginning, because the end says what is measured.
    return prefix + name.substring(Math.max(0, prefix.length() + name.length() - MOST_NAME_LENGTH));
  }

  @Override
  public ScopeFormats getScopeFormats() {
    return reporting == null ? SCOPES : reporting.reporters().getScopeFormats();
  }

  @Override
  public char getDelimiter() {
    return '.';
  }

  @Override
  public int getNumberReporters() {
    return 0;
  }
}
