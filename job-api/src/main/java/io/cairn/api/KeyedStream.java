package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * A stream whose records are grouped by a key, so that one task sees all records of a key. The
 * operators that read it may have keyed state. Each of them takes an id (see {@link JobBuilder}),
 * and its parallelism is at most the number of key groups. This class is immutable.
 *
 * <pre>{@code
 * KeyedStream<String, Click> byPage = clicks.keyBy(Click::page, String.class);
 * byPage.window(Windows.tumbling(ofHours(1))).aggregate("hourly", count(), Views::of, Views.class);
 * byPage.process("alerts", Alerts::new, Alert.class);
 * }</pre>
 *
 * @param <K> the key type
 * @param <T> the record type
 */
public final class KeyedStream<K, T> {
  private final Stream<T> records;
  private final KeyBy<T, K> keyBy;

  KeyedStream(Stream<T> records, KeyBy<T, K> keyBy) {
    this.records = records;
    this.keyBy = keyBy;
  }

  /**
   * Adds an operator with keyed state and timers.
   *
   * @param code makes one instance for each task
   * @param serializer the serializer of the results
   */
  public <R> Stream<R> process(
      String id,
      int parallelism,
      Supplier<? extends KeyedOperator<K, T, R>> code,
      Serializer<R> serializer) {
    return add(id, parallelism, code, TimestampUse.PASSES_ON, serializer);
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with a class instead of
   * its serializer.
   */
  public <R> Stream<R> process(
      String id, int parallelism, Supplier<? extends KeyedOperator<K, T, R>> code, Class<R> type) {
    return process(id, parallelism, code, Serializers.of(type));
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with the job's default
   * parallelism.
   */
  public <R> Stream<R> process(
      String id, Supplier<? extends KeyedOperator<K, T, R>> code, Serializer<R> serializer) {
    return process(id, records.job().defaultParallelism(), code, serializer);
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <R> Stream<R> process(
      String id, Supplier<? extends KeyedOperator<K, T, R>> code, Class<R> type) {
    return process(id, code, Serializers.of(type));
  }

  /**
   * Adds an operator that turns each record into one result, and keeps one value for each key.
   *
   * <pre>{@code
   * clicks.keyBy(Click::page, String.class).mapWithState("views", Long.class, (click, count) -> {
   *   count.put(count.getOr(0L) + 1);
   *   return new Views(click.page(), count.get());
   * }, Views.class)
   * }</pre>
   *
   * @param state the class of the value
   * @param type the class of the results
   */
  public <S, R> Stream<R> mapWithState(
      String id,
      Class<S> state,
      StatefulFunction<? super T, S, ? extends R> function,
      Class<R> type) {
    return mapWithState(id, records.job().defaultParallelism(), state, function, type);
  }

  /**
   * Does the same as {@link #mapWithState(String, Class, StatefulFunction, Class)} with a
   * parallelism of its own.
   */
  public <S, R> Stream<R> mapWithState(
      String id,
      int parallelism,
      Class<S> state,
      StatefulFunction<? super T, S, ? extends R> function,
      Class<R> type) {
    return mapWithState(id, parallelism, Serializers.of(state), function, Serializers.of(type));
  }

  /**
   * Does the same as {@link #mapWithState(String, Class, StatefulFunction, Class)} with serializers
   * instead of classes.
   */
  public <S, R> Stream<R> mapWithState(
      String id,
      Serializer<S> state,
      StatefulFunction<? super T, S, ? extends R> function,
      Serializer<R> serializer) {
    return mapWithState(id, records.job().defaultParallelism(), state, function, serializer);
  }

  /**
   * Does the same as {@link #mapWithState(String, Class, StatefulFunction, Class)} with a
   * parallelism of its own, and serializers instead of classes.
   */
  public <S, R> Stream<R> mapWithState(
      String id,
      int parallelism,
      Serializer<S> state,
      StatefulFunction<? super T, S, ? extends R> function,
      Serializer<R> serializer) {
    return process(id, parallelism, () -> new StatefulMap<>(state, function), serializer);
  }

  /**
   * Adds an operator that combines each record with the previous result for its key, and emits each
   * new result. The first record of a key is emitted as it is.
   *
   * @param function takes the previous result and the record, and must change neither
   */
  public Stream<T> reduce(String id, int parallelism, BinaryOperator<T> function) {
    StatefulFunction<T, T, T> next =
        (record, state) -> {
          T before = state.get();
          T result =
              before == null ? record : Step.resultOf("reduce", function.apply(before, record));
          state.put(result);
          return result;
        };
    return mapWithState(id, parallelism, records.serializer(), next, records.serializer());
  }

  /**
   * Does the same as {@link #reduce(String, int, BinaryOperator)} with the job's default
   * parallelism.
   */
  public Stream<T> reduce(String id, BinaryOperator<T> function) {
    return reduce(id, records.job().defaultParallelism(), function);
  }

  /**
   * Divides the records of each key into windows. Windows are in event time, and need {@link
   * Stream#withWatermarks timestamps}, unless they are in {@link Windows#processingTime}.
   */
  public WindowedStream<K, T> window(Windows windows) {
    if (!records.hasTimestamps() && !windows.isProcessingTime()) {
      throw new JobDefinitionException(
          "window: the records have no timestamps; call withWatermarks on the stream of"
              + " each source, or withTimestamps before keyBy");
    }
    return new WindowedStream<>(
        this, new WindowedStream.Rules<>(windows, records.at(), 0, 0, Optional.empty()));
  }

  /**
   * Connects this stream with another one that has the same key, for an operator that reads both.
   * See also {@link #join}.
   */
  public <U> PairedStreams<K, T, U> with(KeyedStream<K, U> other) {
    return new PairedStreams<>(this, other, Long.MAX_VALUE);
  }

  /**
   * Begins an interval join. A record with the timestamp t is joined with each record of the other
   * stream that has the same key and a timestamp from {@code t + from} to {@code t + to}, both
   * included. Both streams need {@link Stream#withWatermarks timestamps}.
   *
   * @param from the lower bound, which may be negative
   * @param to the upper bound, which may be negative
   */
  public <U> JoinedStreams<K, T, U> join(KeyedStream<K, U> other, Duration from, Duration to) {
    if (from.compareTo(to) > 0) {
      throw new JobDefinitionException(
          "join from "
              + from
              + " to "
              + to
              + ": no record can be in this interval; swap the bounds");
    }
    long longest = Math.max(Math.abs(from.toMillis()), Math.abs(to.toMillis()));
    JoinRule rule = new JoinRule.Within(from.toMillis(), to.toMillis());
    return new JoinedStreams<>(this, other, rule, longest);
  }

  /** Begins a window join: records with the same key in the same window are joined. */
  public <U> JoinedStreams<K, T, U> join(KeyedStream<K, U> other, Windows windows) {
    if (windows.isProcessingTime() || windows.areSessions()) {
      throw new JobDefinitionException(
          "join takes tumbling, sliding or calendar windows in event time");
    }
    return new JoinedStreams<>(this, other, new JoinRule.SameWindow(windows), 0);
  }

  /**
   * Begins a temporal join. The other stream acts as a table: each of its records is a new version
   * of the value for its key. Each record of this stream is joined with the latest version that is
   * not newer than the record. For example, an order is joined with the price that was valid when
   * the order was placed, even if the price has changed since.
   */
  public <U> JoinedStreams<K, T, U> asOf(KeyedStream<K, U> table) {
    return new JoinedStreams<>(this, table, new JoinRule.Newest(), 0);
  }

  /**
   * Joins each record with all records of another stream that have the same key, no matter when
   * they arrive. The state of this join grows for ever, so prefer an interval join if possible.
   *
   * @param serializer the serializer of the results
   */
  public <U, R> Stream<R> joinAll(
      String id,
      int parallelism,
      KeyedStream<K, U> other,
      BiFunction<? super T, ? super U, ? extends R> result,
      Serializer<R> serializer) {
    Serializer<T> firsts = records.serializer();
    Serializer<U> seconds = other.records().serializer();
    // Which of two records arrives last is not deterministic, so the result inherits no timestamp.
    return with(other)
        .add(
            id,
            parallelism,
            () -> new LastingJoin<>(firsts, seconds, result),
            TimestampUse.DROPS,
            serializer);
  }

  /**
   * Does the same as {@link #joinAll(String, int, KeyedStream, BiFunction, Serializer)} with a
   * class instead of its serializer.
   */
  public <U, R> Stream<R> joinAll(
      String id,
      int parallelism,
      KeyedStream<K, U> other,
      BiFunction<? super T, ? super U, ? extends R> result,
      Class<R> type) {
    return joinAll(id, parallelism, other, result, Serializers.of(type));
  }

  /**
   * Does the same as {@link #joinAll(String, int, KeyedStream, BiFunction, Serializer)} with the
   * job's default parallelism.
   */
  public <U, R> Stream<R> joinAll(
      String id,
      KeyedStream<K, U> other,
      BiFunction<? super T, ? super U, ? extends R> result,
      Serializer<R> serializer) {
    return joinAll(id, records.job().defaultParallelism(), other, result, serializer);
  }

  /**
   * Does the same as {@link #joinAll(String, int, KeyedStream, BiFunction, Serializer)} with the
   * default parallelism, and a class instead of its serializer.
   */
  public <U, R> Stream<R> joinAll(
      String id,
      KeyedStream<K, U> other,
      BiFunction<? super T, ? super U, ? extends R> result,
      Class<R> type) {
    return joinAll(id, other, result, Serializers.of(type));
  }

  /**
   * Emits the first record of each key, and drops the other records of that key within the given
   * interval. The interval is in event time if the records have {@link Stream#withWatermarks
   * timestamps}, and in processing time otherwise.
   *
   * @param within the minimum time between two emitted records of a key. A duplicate may get
   *     through if it is more than this far behind the watermark.
   */
  public Stream<T> deduplicate(String id, int parallelism, Duration within) {
    return deduplicate(id, parallelism, within, records.hasTimestamps());
  }

  /**
   * Does the same as {@link #deduplicate(String, int, Duration)} with the job's default
   * parallelism.
   */
  public Stream<T> deduplicate(String id, Duration within) {
    return deduplicate(id, records.job().defaultParallelism(), within);
  }

  private Stream<T> deduplicate(String id, int parallelism, Duration within, boolean eventTime) {
    if (within.toMillis() < 1) {
      throw new JobDefinitionException(
          "deduplicate within " + within + ": the interval must be at least 1 ms");
    }
    Optional<ToLongFunction<? super T>> at = records.at();
    return add(
        id,
        parallelism,
        () -> new Deduplication<>(eventTime, at, within.toMillis()),
        eventTime ? TimestampUse.READS : TimestampUse.PASSES_ON,
        records.serializer());
  }

  /** Does the same as {@link Stream#processBroadcast}, with keyed state. */
  public <B, R> Stream<R> processBroadcast(
      String id,
      int parallelism,
      Stream<B> toAll,
      Supplier<? extends KeyedBroadcastOperator<K, T, B, R>> code,
      Serializer<R> serializer) {
    KeyBy<Sided<T, B>, K> ofFirst =
        new KeyBy<>(record -> keyBy.selector().apply(record.first()), keyBy.serializer());
    records
        .job()
        .add(
            Stream.transform(id, parallelism),
            new OperatorCode.OfKeyed<>(() -> TwoInputs.of(code.get()), ofFirst),
            TwoInputs.inputs(records.hashed(keyBy), toAll.broadcast(), Long.MAX_VALUE),
            TimestampUse.PASSES_ON);
    return records.job().emittedBy(id, serializer);
  }

  /**
   * Does the same as {@link #processBroadcast(String, int, Stream, Supplier, Serializer)} with a
   * class instead of its serializer.
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      int parallelism,
      Stream<B> toAll,
      Supplier<? extends KeyedBroadcastOperator<K, T, B, R>> code,
      Class<R> type) {
    return processBroadcast(id, parallelism, toAll, code, Serializers.of(type));
  }

  /**
   * Does the same as {@link #processBroadcast(String, int, Stream, Supplier, Serializer)} with the
   * job's default parallelism.
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      Stream<B> toAll,
      Supplier<? extends KeyedBroadcastOperator<K, T, B, R>> code,
      Serializer<R> serializer) {
    return processBroadcast(id, records.job().defaultParallelism(), toAll, code, serializer);
  }

  /**
   * Does the same as {@link #processBroadcast(String, int, Stream, Supplier, Serializer)} with the
   * default parallelism, and a class instead of its serializer.
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      Stream<B> toAll,
      Supplier<? extends KeyedBroadcastOperator<K, T, B, R>> code,
      Class<R> type) {
    return processBroadcast(id, toAll, code, Serializers.of(type));
  }

  /**
   * Does the same as {@link Stream#processAsync}, with all records of a key in one task. With
   * {@link AsyncCalls#inOrder}, the results of a key are then in the order of its records.
   */
  public <R> Stream<R> processAsync(
      String id, int parallelism, Supplier<AsyncCalls<T, R>> calls, Serializer<R> serializer) {
    return records.hashed(keyBy).processAsync(id, parallelism, calls, serializer);
  }

  /**
   * Does the same as {@link #processAsync(String, int, Supplier, Serializer)} with a class instead
   * of its serializer.
   */
  public <R> Stream<R> processAsync(
      String id, int parallelism, Supplier<AsyncCalls<T, R>> calls, Class<R> type) {
    return processAsync(id, parallelism, calls, Serializers.of(type));
  }

  /**
   * Does the same as {@link #processAsync(String, int, Supplier, Serializer)} with the job's
   * default parallelism.
   */
  public <R> Stream<R> processAsync(
      String id, Supplier<AsyncCalls<T, R>> calls, Serializer<R> serializer) {
    return processAsync(id, records.job().defaultParallelism(), calls, serializer);
  }

  /**
   * Does the same as {@link #processAsync(String, int, Supplier, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <R> Stream<R> processAsync(String id, Supplier<AsyncCalls<T, R>> calls, Class<R> type) {
    return processAsync(id, calls, Serializers.of(type));
  }

  <R> Stream<R> add(
      String id,
      int parallelism,
      Supplier<? extends KeyedOperator<K, T, R>> code,
      TimestampUse use,
      Serializer<R> serializer) {
    OperatorCode keyed = new OperatorCode.OfKeyed<>(code, keyBy);
    return records.hashed(keyBy).add(Stream.transform(id, parallelism), keyed, use, serializer);
  }

  Stream<T> records() {
    return records;
  }

  KeyBy<T, K> keyBy() {
    return keyBy;
  }
}
