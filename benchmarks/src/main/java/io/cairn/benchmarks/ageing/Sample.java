package io.cairn.benchmarks.ageing;

import io.cairn.benchmarks.report.Contender;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values that one round has measured. This class is not thread-safe. */
final class Sample {
  /** A quantity of one job or process. The owner is empty for a quantity of the whole cluster. */
  record Series(Quantity quantity, String owner) implements Comparable<Series> {
    @Override
    public int compareTo(Series other) {
      return Comparator.comparing(Series::quantity)
          .thenComparing(Series::owner)
          .compare(this, other);
    }

    @Override
    public String toString() {
      return owner.isEmpty() ? quantity.label() : owner + ": " + quantity.label();
    }
  }

  /**
   * The counts on which bounds depend.
   *
   * @param uploadedJars the different jars of jobs that were uploaded
   * @param sinkStarts how often a task of a database sink has started
   * @param flinkInputs the files that a Flink job has been given
   */
  record Age(Events events, long uploadedJars, long sinkStarts, long flinkInputs) {}

  private final int tenth;
  private final Map<Series, List<Double>> readings = new HashMap<>();
  private Age age = new Age(new Events(0, 0, 0, 0), 0, 0, 0);

  /** Creates an empty sample in a tenth of the run, which is counted from 1. */
  Sample(int tenth) {
    this.tenth = tenth;
  }

  /** Adds a reading. The sample's value is the median of the readings. */
  void put(Quantity quantity, String owner, double value) {
    readings.computeIfAbsent(new Series(quantity, owner), none -> new ArrayList<>()).add(value);
  }

  void takenAt(Age now) {
    age = now;
  }

  int tenth() {
    return tenth;
  }

  Age age() {
    return age;
  }

  /** Returns one value, or NaN if it was not measured. */
  double value(Quantity quantity, String owner) {
    return values().getOrDefault(new Series(quantity, owner), Double.NaN);
  }

  SortedMap<Series, Double> values() {
    SortedMap<Series, Double> medians = new TreeMap<>();
    readings.forEach((series, all) -> medians.put(series, Contender.median(all)));
    return medians;
  }
}
