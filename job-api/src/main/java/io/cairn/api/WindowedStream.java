package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;

/**
 * Records grouped by a key and by {@link Windows}. Immutable: each method returns one with one
 * thing changed.
 *
 * @param <K> the key
 * @param <T> the record type
 */
public final class WindowedStream<K, T> {
  private final KeyedStream<K, T> records;
  private final Rules<T> rules;

  /**
   * What is done with which record.
   *
   * @param at when it happened
   * @param lateMillis for so long after its end a window takes late records
   * @param earlyMillis so often results are told before the end; 0: never
   * @param lateTo where records go that no window takes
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
   * Emits records that come too late for all their windows to a side output. Else they are only
   * counted, as {@code cairn_user_late_records_total}.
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
   * Has a window take late records for so long after its end, in the time of the stream: each emits
   * the window's new result.
   */
  public WindowedStream<K, T> allowedLateness(Duration after) {
    return new WindowedStream<>(
        records,
        new Rules<>(
            rules.windows(), rules.at(), after.toMillis(), rules.earlyMillis(), rules.lateTo()));
  }

  /** Emits what is known so far of a key's windows, that often at most, when records have come. */
  public WindowedStream<K, T> early(Duration every) {
    return new WindowedStream<>(
        records,
        new Rules<>(
            rules.windows(), rules.at(), rules.lateMillis(), every.toMillis(), rules.lateTo()));
  }

  /**
   * Aggregates the records of each key and window as they come, and emits the result when the
   * window has ended.
   *
   * @param id unique in the job, stable over its versions: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param parallelism at most the number of key groups
   * @param serializer of the results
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

  /** Does the same with a class instead of its serializer. */
  public <A, V, R> Stream<R> aggregate(
      String id,
      int parallelism,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result,
      Class<R> type) {
    return aggregate(id, parallelism, aggregate, result, Serializers.of(type));
  }

  /** Does the same with the job's default parallelism. */
  public <A, V, R> Stream<R> aggregate(
      String id,
      Aggregate<? super T, A, V> aggregate,
      WindowResult<K, V, R> result,
      Serializer<R> serializer) {
    return aggregate(
        id, records.records().job().defaultParallelism(), aggregate, result, serializer);
  }

  /** Does the same with the default parallelism, and a class instead of its serializer. */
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

  /** Does the same with the job's default parallelism. */
  public Stream<T> reduce(String id, BinaryOperator<T> function) {
    return reduce(id, records.records().job().defaultParallelism(), function);
  }

  /**
   * The former name of {@link #allowedLateness}.
   *
   * @deprecated use {@link #allowedLateness}
   */
  @Deprecated(since = "0.4.0")
  public WindowedStream<K, T> lateFor(Duration after) {
    return allowedLateness(after);
  }
}
