package io.cairn.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Records grouped by a key. Immutable.
 *
 * @param <K> the key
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
   * Adds an operator with state for each key.
   *
   * @param id unique in the job, stable over its versions: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param parallelism at most the number of key groups
   * @param serializer of the records that it emits
   */
  public <R> Stream<R> process(
      String id,
      int parallelism,
      Supplier<? extends KeyedOperator<K, T, R>> code,
      Serializer<R> serializer) {
    return records.processKeyed(
        Stream.transform(id, parallelism), new OperatorCode.OfKeyed<>(code, keyBy), serializer);
  }

  /**
   * Divides the records of each key into windows. By the time of the stream, unless they go {@link
   * Windows#processingTime}: then the records must tell when they happened, see {@link
   * Stream#withWatermarks}.
   */
  public WindowedStream<K, T> window(Windows windows) {
    Optional<ToLongFunction<? super T>> at = records.at();
    if (at.isEmpty() && !windows.isProcessingTime()) {
      throw new JobDefinitionException(
          "window: say with timed when the records happened, before keyBy and after union");
    }
    return new WindowedStream<>(
        this, new WindowedStream.Rules<>(windows, at.orElse(record -> 0), 0, 0, Optional.empty()));
  }

  /** Reads this stream and another one together, record by record; see also {@link #join}. */
  public <U> PairedStreams<K, T, U> with(KeyedStream<K, U> other) {
    return new PairedStreams<>(this, other, Long.MAX_VALUE);
  }

  /**
   * Joins each record with those of another stream that have the same key and happened at about the
   * same time. Both streams have a {@link Stream#withWatermarks time}.
   *
   * @param from the other record happened so much later than this one, or more; negative: earlier
   * @param to it happened so much later than this one, or less
   */
  public <U> JoinedStreams<K, T, U> join(KeyedStream<K, U> other, Duration from, Duration to) {
    if (from.compareTo(to) > 0) {
      throw new JobDefinitionException("join from " + from + " to " + to + ": no record can be");
    }
    long longest = Math.max(Math.abs(from.toMillis()), Math.abs(to.toMillis()));
    JoinRule rule = new JoinRule.Within(from.toMillis(), to.toMillis());
    return new JoinedStreams<>(this, other, rule, longest);
  }

  /**
   * Joins each record with all of another stream that have the same key, whenever they come. So all
   * are kept for ever: where there is a time after which none is needed, say it.
   *
   * @param serializer of the results
   */
  public <U, R> Stream<R> joinAll(
      String id,
      int parallelism,
      KeyedStream<K, U> other,
      BiFunction<? super T, ? super U, ? extends R> result,
      Serializer<R> serializer) {
    Serializer<T> firsts = records.origins().get(0).serializer();
    Serializer<U> seconds = other.records().origins().get(0).serializer();
    return with(other)
        .process(id, parallelism, () -> new LastingJoin<>(firsts, seconds, result), serializer);
  }

  /** Joins the records of each key and window with those of another stream in the same window. */
  public <U> JoinedStreams<K, T, U> join(KeyedStream<K, U> other, Windows windows) {
    if (windows.isProcessingTime() || windows.areSessions()) {
      throw new JobDefinitionException(
          "join takes windows of a fixed size, by the time of the stream");
    }
    return new JoinedStreams<>(this, other, new JoinRule.SameWindow(windows), 0);
  }

  /**
   * Joins each record with what another stream said of its key at that moment: the newest record
   * there that is not younger. So a price is found that was valid then, whatever came later.
   */
  public <U> JoinedStreams<K, T, U> asOf(KeyedStream<K, U> table) {
    return new JoinedStreams<>(this, table, new JoinRule.Newest(), 0);
  }

  /**
   * Passes on the first record of each key, and none that happened within a time of it. That time
   * is the one of the stream if {@link Stream#withWatermarks} was said, else the clock's.
   *
   * @param parallelism at most the number of key groups
   * @param within a record that is later than all others by more than this may come twice
   */
  public Stream<T> deduplicate(String id, int parallelism, Duration within) {
    if (within.toMillis() < 1) {
      throw new JobDefinitionException("first of " + within + ": give a millisecond or more");
    }
    return process(
        id,
        parallelism,
        () -> new Deduplication<>(records.at(), within.toMillis()),
        records.origins().get(0).serializer());
  }

  /** As {@link Stream#processBroadcast}, with state for each key. */
  public <B, R> Stream<R> processBroadcast(
      String id,
      int parallelism,
      Stream<B> toAll,
      Supplier<? extends KeyedBroadcastOperator<K, T, B, R>> code,
      Serializer<R> serializer) {
    KeyBy<Sided<T, B>, K> ofFirst =
        new KeyBy<>(record -> keyBy.selector().apply(record.first()), keyBy.serializer());
    return records
        .hashed(keyBy)
        .processWith(
            toAll.broadcast(),
            Stream.transform(id, parallelism),
            new OperatorCode.OfKeyed<>(() -> TwoInputs.of(code.get()), ofFirst),
            serializer);
  }

  Stream<T> records() {
    return records;
  }

  KeyBy<T, K> keyBy() {
    return keyBy;
  }

  /**
   * As {@link Stream#processAsync}, with all records of a key in one task: so the results of {@link
   * AsyncCalls#inOrder} are in the order of the key's records.
   *
   * @param parallelism at most the number of key groups
   */
  public <R> Stream<R> processAsync(
      String id, int parallelism, Supplier<AsyncCalls<T, R>> calls, Serializer<R> serializer) {
    return records.hashed(keyBy).processAsync(id, parallelism, calls, serializer);
  }

  /**
   * The former name of {@link #deduplicate}.
   *
   * @deprecated use {@link #deduplicate}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> first(String id, int parallelism, Duration within) {
    return deduplicate(id, parallelism, within);
  }
}
