package io.cairn.benchmarks.ageing;

import io.cairn.benchmarks.ageing.Sample.Series;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * How one value has developed during a run. The first tenth does not count, because caches fill and
 * classes are loaded in it.
 *
 * @param early the mean in the second tenth
 * @param late the mean in the last tenth
 * @param slope the growth in 100,000 checkpoints, by least squares
 * @param bound the bound at the end of the run, or NaN if there is none
 * @param withinBound whether each sample was at or below the bound of its time
 */
record Trend(
    Series series, double early, double late, double slope, double bound, boolean withinBound) {
  private static final int SLOPE_CHECKPOINTS = 100_000;

  /** Returns the trend of each value that the last sample has. */
  static List<Trend> of(List<Sample> samples) {
    return samples.get(samples.size() - 1).values().keySet().stream()
        .map(
            series ->
                of(
                    series,
                    samples.stream()
                        .filter(sample -> sample.tenth() > 1 && sample.values().containsKey(series))
                        .toList()))
        .toList();
  }

  private static Trend of(Series series, List<Sample> samples) {
    ToDoubleFunction<Sample> value = sample -> sample.values().getOrDefault(series, Double.NaN);
    ToDoubleFunction<Sample> age = sample -> (double) sample.age().events().checkpoints();
    double meanAge = mean(samples, age);
    double slope =
        mean(samples, sample -> (age.applyAsDouble(sample) - meanAge) * value.applyAsDouble(sample))
            / mean(samples, sample -> Math.pow(age.applyAsDouble(sample) - meanAge, 2));
    Quantity quantity = series.quantity();
    return new Trend(
        series,
        mean(samples.stream().filter(sample -> sample.tenth() == 2).toList(), value),
        mean(samples.stream().filter(sample -> sample.tenth() == 10).toList(), value),
        slope * SLOPE_CHECKPOINTS,
        quantity.bound(samples.get(samples.size() - 1)),
        samples.stream().allMatch(sample -> value.applyAsDouble(sample) <= quantity.bound(sample)));
  }

  private static double mean(List<Sample> samples, ToDoubleFunction<Sample> value) {
    return samples.stream().mapToDouble(value).average().orElse(Double.NaN);
  }

  /**
   * Returns whether the value has stayed below its bound. A value without a bound must have grown
   * by no more than the given factor.
   */
  boolean passes(double level) {
    return Double.isNaN(bound) ? late <= level * early : withinBound;
  }
}
