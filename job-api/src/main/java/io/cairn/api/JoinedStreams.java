package io.cairn.api;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * An interval join, a window join or a temporal join of two streams, which still needs its result
 * function. {@link #map} makes it an inner join, {@link #mapAll} a left outer join, and {@link
 * #matched} a semi-join. This class is immutable.
 *
 * <pre>{@code
 * orders.keyBy(Order::id, String.class)
 *     .join(payments.keyBy(Payment::order, String.class), ZERO, ofHours(1))
 *     .map("paid", PaidOrder::new, PaidOrder.class)
 * }</pre>
 *
 * @param <K> the key type of both streams
 * @param <L> the record type of the first stream
 * @param <R> the record type of the second stream
 */
public final class JoinedStreams<K, L, R> {
  /**
   * The join stops reading a stream whose watermark is too far ahead of the other stream's. The
   * permitted lead is the interval of the join plus this margin.
   */
  private static final long AHEAD_MILLIS = Duration.ofMinutes(1).toMillis();

  private final KeyedStream<K, L> first;
  private final KeyedStream<K, R> second;
  private final JoinRule rule;
  private final long spanMillis;
  private final Optional<Late<L, R>> late;

  /** The side outputs for the late records of the two streams. */
  record Late<L, R>(SideOutput<L> first, SideOutput<R> second) {}

  /**
   * The settings that all join operators need.
   *
   * @param result makes the result from a record of the first stream and its match. The second
   *     argument is empty if the record has no match.
   */
  record Plan<L, R, O>(
      Optional<ToLongFunction<? super L>> firstAt,
      Optional<ToLongFunction<? super R>> secondAt,
      Serializer<L> firsts,
      Serializer<R> seconds,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      JoinType joinType,
      Optional<Late<L, R>> late) {

    /** Returns whether records of the first stream without a match have a result too. */
    boolean isOuter() {
      return joinType == JoinType.LEFT_OUTER;
    }

    boolean isSemi() {
      return joinType == JoinType.SEMI;
    }

    /** Reads the restored parameters of a join that stores both streams by span. */
    ParameterHistory history(KeyedContext context, String operator, Map<String, String> values) {
      values.put(ParameterHistory.OPERATOR, operator);
      values.put(JoinType.PARAMETER, joinType.text());
      Set<String> stored = context.parameters().schemas().keySet();
      var history =
          new ParameterHistory(
              context,
              new ParameterHistory.Subject("first", false),
              stored.contains("first") || stored.contains("second"),
              values);
      history.requireSame(ParameterHistory.OPERATOR, "the records are stored in another form");
      return history;
    }

    void emit(L first, List<R> others, Output<O> out) throws Exception {
      for (R other : isSemi() && !others.isEmpty() ? others.subList(0, 1) : others) {
        out.emit(result.apply(first, Optional.of(other)));
      }
    }
  }

  /** The type of a join, which decides for which records there is a result. */
  enum JoinType {
    /** An inner join has one result for each matching pair. */
    INNER,
    /**
     * A left outer join also has one result for each record of the first stream without a match.
     */
    LEFT_OUTER,
    /** A semi-join has one result for each record of the first stream that has any match. */
    SEMI;

    static final String PARAMETER = "kind of join";

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  JoinedStreams(KeyedStream<K, L> first, KeyedStream<K, R> second, JoinRule rule, long spanMillis) {
    this(first, second, rule, spanMillis, Optional.empty());
  }

  private JoinedStreams(
      KeyedStream<K, L> first,
      KeyedStream<K, R> second,
      JoinRule rule,
      long spanMillis,
      Optional<Late<L, R>> late) {
    this.first = first;
    this.second = second;
    this.rule = rule;
    this.spanMillis = spanMillis;
    this.late = late;
  }

  /**
   * Emits the late records of each stream to a side output. Without this call they are counted in
   * {@code cairn_user_late_records_total}, and go to the job's {@link JobBuilder#deadLetters
   * dead-letter sink} if it has one.
   */
  public JoinedStreams<K, L, R> lateTo(SideOutput<L> ofFirst, SideOutput<R> ofSecond) {
    return new JoinedStreams<>(
        first, second, rule, spanMillis, Optional.of(new Late<>(ofFirst, ofSecond)));
  }

  /**
   * Adds an inner join, which emits one result for each matching pair of records.
   *
   * @param id the operator's id; see {@link JobBuilder}
   * @param parallelism the number of tasks, at most the number of key groups
   * @param serializer the serializer of the results
   */
  public <O> Stream<O> map(
      String id,
      int parallelism,
      BiFunction<? super L, ? super R, ? extends O> result,
      Serializer<O> serializer) {
    return add(
        id,
        parallelism,
        (one, other) -> result.apply(one, other.orElseThrow()),
        JoinType.INNER,
        serializer);
  }

  /**
   * Does the same as {@link #map(String, int, BiFunction, Serializer)} with a class instead of its
   * serializer.
   */
  public <O> Stream<O> map(
      String id,
      int parallelism,
      BiFunction<? super L, ? super R, ? extends O> result,
      Class<O> type) {
    return map(id, parallelism, result, Serializers.of(type));
  }

  /**
   * Does the same as {@link #map(String, int, BiFunction, Serializer)} with the job's default
   * parallelism.
   */
  public <O> Stream<O> map(
      String id, BiFunction<? super L, ? super R, ? extends O> result, Serializer<O> serializer) {
    return map(id, first.records().job().defaultParallelism(), result, serializer);
  }

  /**
   * Does the same as {@link #map(String, int, BiFunction, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <O> Stream<O> map(
      String id, BiFunction<? super L, ? super R, ? extends O> result, Class<O> type) {
    return map(id, result, Serializers.of(type));
  }

  /**
   * Adds a semi-join, which passes on each record of the first stream that has a match. The record
   * is passed on once, however many matches it has.
   */
  public Stream<L> matched(String id, int parallelism) {
    return add(id, parallelism, (one, other) -> one, JoinType.SEMI, first.records().serializer());
  }

  /** Does the same as {@link #matched(String, int)} with the job's default parallelism. */
  public Stream<L> matched(String id) {
    return matched(id, first.records().job().defaultParallelism());
  }

  /**
   * Adds a left outer join, which emits one result for each matching pair of records. For a record
   * of the first stream without a match, it calls the function with an empty {@code Optional} as
   * soon as the watermark shows that no match can come.
   */
  public <O> Stream<O> mapAll(
      String id,
      int parallelism,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      Serializer<O> serializer) {
    return add(id, parallelism, result, JoinType.LEFT_OUTER, serializer);
  }

  /**
   * Does the same as {@link #mapAll(String, int, BiFunction, Serializer)} with a class instead of
   * its serializer.
   */
  public <O> Stream<O> mapAll(
      String id,
      int parallelism,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      Class<O> type) {
    return mapAll(id, parallelism, result, Serializers.of(type));
  }

  /**
   * Does the same as {@link #mapAll(String, int, BiFunction, Serializer)} with the job's default
   * parallelism.
   */
  public <O> Stream<O> mapAll(
      String id, BiFunction<? super L, Optional<R>, ? extends O> result, Serializer<O> serializer) {
    return mapAll(id, first.records().job().defaultParallelism(), result, serializer);
  }

  /**
   * Does the same as {@link #mapAll(String, int, BiFunction, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <O> Stream<O> mapAll(
      String id, BiFunction<? super L, Optional<R>, ? extends O> result, Class<O> type) {
    return mapAll(id, result, Serializers.of(type));
  }

  private <O> Stream<O> add(
      String id,
      int parallelism,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      JoinType joinType,
      Serializer<O> serializer) {
    Plan<L, R, O> plan =
        new Plan<>(
            at(id, first.records()),
            at(id, second.records()),
            first.records().serializer(),
            second.records().serializer(),
            result,
            joinType,
            late);
    // A semi-join emits its result at the first match. In an interval join, which match comes first
    // depends on the order of arrival. The result's timestamp would therefore not be deterministic,
    // so the result gets none.
    boolean byChance = joinType == JoinType.SEMI && rule instanceof JoinRule.Within;
    TimestampUse use = byChance ? TimestampUse.READS_AND_DROPS : TimestampUse.READS;
    return new PairedStreams<>(first, second, spanMillis + AHEAD_MILLIS)
        .add(id, parallelism, () -> code(plan), use, serializer);
  }

  private <O> KeyedPair<K, L, R, O> code(Plan<L, R, O> plan) {
    if (rule instanceof JoinRule.Within within) {
      return new IntervalJoin<>(plan, within);
    }
    return rule instanceof JoinRule.SameWindow same
        ? new WindowJoin<>(plan, same.windows())
        : new AsOfJoin<>(plan);
  }

  /** Returns the stream's timestamp function, or nothing if its records inherit timestamps. */
  private static <T> Optional<ToLongFunction<? super T>> at(String id, Stream<T> stream) {
    JobGraphDraft.check(
        stream.hasTimestamps(),
        "operator '"
            + id
            + "' joins by time, but one of its streams has no timestamps; call"
            + " withWatermarks on the stream of each source, or withTimestamps before keyBy");
    return stream.at();
  }
}
