package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;

/**
 * A stream whose records are grouped by key and by {@link Windows}. {@link #aggregate} or {@link
 * #reduce} adds the operator that computes one result for each key and window. This class is
 * immutable: each method with a setting returns a changed copy.
 *
 * <pre>{@code
 * clicks.keyBy(Click::page, String.class)
 *     .window(Windows.tumbling(ofHours(1)))
 *     .allowedLateness(ofMinutes(10))
 *     .aggregate("hourly", count(), Views::of, Views.class)
 * }</pre>
 *
 * @param <K> the key type
 * @param <T> the record type
 */
public final class WindowedStream<K, T> {
  private final KeyedStream<K, T> records;
  private final Rules<T> rules;

  /**
   * The settings of a window operator.
   *
   * @param at gets the timestamp from a record; empty if the records inherit their timestamps
   * @param lateMillis the allowed lateness
   * @param earlyMillis the interval of early results, or 0 if there are none
   * @param lateTo the side output for records that are too late for all their windows
   */
  record Rules<T>(
      Windows windows,
      Optional<ToLongFunction<? super T>> at,
      long lateMillis,
      long earlyMillis,
      Optional<SideOutput<T>> lateTo) {}

  WindowedStream(KeyedStream<K, T> records, Rules<T> rules) {
    this.records = records;
    this.rules = rules;
  }

  /**
   * Emits the records that are too late for all their windows to a side output. Without this call
   * they are counted in {@code cairn_user_late_records_total}, and go to the job's {@link
   * JobBuilder#deadLetters dead-letter sink} if it has one.
   */
  public WindowedStream<K, T> lateTo(SideOutput<T> output) {
    return new WindowedStream<>(
        records,
        new Rules<>(
            rules.windows(),
            rules.at(),
            rules.lateMillis(),
            rules.earlyMillis(),
            Optional.of(output)));
  }

  /**
   * Sets the allowed lateness, which is zero by default. A window accepts late records until the
   * watermark has passed its end by this much. Each such record makes the window emit an updated
   * result.
   */
  public WindowedStream<K, T> allowedLateness(Duration after) {
    return new WindowedStream<>(
        records,
        new Rules<>(
            rules.windows(), rules.at(), after.toMillis(), rules.earlyMillis(), rules.lateTo()));
  }

  /**
   * Makes the operator emit early results for the windows that have not ended. When a key receives
   * a record, a processing-time timer starts with the given duration, unless it is already running.
   * When that timer fires, the current results of the key's open windows are emitted. So a key has
   * early results at most once per interval, and none while it receives no records.
   */
  public WindowedStream<K, T> early(Duration every) {
    return new WindowedStream<>(
        records,
        new Rules<>(
            rules.windows(), rules.at(), rules.lateMillis(), every.toMillis(), rules.lateTo()));
  }

  /**
   * Adds an operator that aggregates the records of each key and window as they come. It emits the
   * result of a window when that window ends.
   *
   * @param id the operator's id; see {@link JobBuilder}
   * @param parallelism the number of tasks, at most the number of key groups
   * @param aggregate computes the value; see {@link Aggregates}
   * @param result makes the output record from that value
   * @param serializer the serializer of the output records
   */
  public <A, V, R> Stream<R> aggregate(
      String id,
      int parallelism,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result,
      Serializer<R> serializer) {
    TimestampUse use = rules.windows().isProcessingTime() ? TimestampUse.DROPS : TimestampUse.READS;
    return records.add(
        id, parallelism, () -> new WindowOperator<>(rules, aggregate, result), use, serializer);
  }

  /**
   * Does the same as {@link #aggregate(String, int, Aggregate, WindowResult, Serializer)} with a
   * class instead of its serializer.
   */
  public <A, V, R> Stream<R> aggregate(
      String id,
      int parallelism,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result,
      Class<R> type) {
    return aggregate(id, parallelism, aggregate, result, Serializers.of(type));
  }

  /**
   * Does the same as {@link #aggregate(String, int, Aggregate, WindowResult, Serializer)} with the
   * job's default parallelism.
   */
  public <A, V, R> Stream<R> aggregate(
      String id,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result,
      Serializer<R> serializer) {
    return aggregate(
        id, records.records().job().defaultParallelism(), aggregate, result, serializer);
  }

  /**
   * Does the same as {@link #aggregate(String, int, Aggregate, WindowResult, Serializer)} with the
   * default parallelism, and a class instead of its serializer.
   */
  public <A, V, R> Stream<R> aggregate(
      String id,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result,
      Class<R> type) {
    return aggregate(id, aggregate, result, Serializers.of(type));
  }

  /**
   * Combines the records of each key and window into one record, and emits that when the window has
   * ended.
   *
   * @param function combines two records; it must be associative, and must change neither
   */
  public Stream<T> reduce(String id, int parallelism, BinaryOperator<T> function) {
    Serializer<T> serializer = records.records().serializer();
    return aggregate(
        id,
        parallelism,
        new Reduction<>(function, serializer),
        (key, window, value) -> value,
        serializer);
  }

  /**
   * Does the same as {@link #reduce(String, int, BinaryOperator)} with the job's default
   * parallelism.
   */
  public Stream<T> reduce(String id, BinaryOperator<T> function) {
    return reduce(id, records.records().job().defaultParallelism(), function);
  }
}
