package io.cairn.api;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/**
 * Records of two streams that belong together. Immutable.
 *
 * @param <K> the key that they have in common
 * @param <L> the records of the first
 * @param <R> the records of the second
 */
public final class JoinedStreams<K, L, R> {
  /** So much further one stream may be, beside what the join itself has to keep. */
  private static final long AHEAD_MILLIS = Duration.ofMinutes(1).toMillis();

  private final KeyedStream<K, L> first;
  private final KeyedStream<K, R> second;
  private final JoinRule rule;
  private final long spanMillis;
  private final Optional<Late<L, R>> late;

  /** Where records go that come too late to be joined. */
  record Late<L, R>(SideOutput<L> first, SideOutput<R> second) {}

  /**
   * What a join is made of.
   *
   * @param result of a record and another, or of a record without one
   */
  record Plan<L, R, O>(
      Optional<ToLongFunction<? super L>> firstAt,
      Optional<ToLongFunction<? super R>> secondAt,
      Serializer<L> firsts,
      Serializer<R> seconds,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      Wanted wanted,
      Optional<Late<L, R>> late) {

    /** Whether records without another are wanted. */
    boolean all() {
      return wanted == Wanted.ALL;
    }

    boolean once() {
      return wanted == Wanted.FIRSTS;
    }

    void emit(L first, List<R> others, Output<O> out) throws Exception {
      for (R other : once() && !others.isEmpty() ? others.subList(0, 1) : others) {
        out.emit(result.apply(first, Optional.of(other)));
      }
    }
  }

  /** Of which records there is a result. */
  enum Wanted {
    /** Of each two that belong together. */
    PAIRS,
    /** Of those too of the first stream that stay alone. */
    ALL,
    /** Of each of the first stream that does not, once. */
    FIRSTS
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
   * Emits records that come too late to a side output each. Else they are only counted, as {@code
   * cairn_user_late_records_total}.
   */
  public JoinedStreams<K, L, R> lateTo(SideOutput<L> ofFirst, SideOutput<R> ofSecond) {
    return new JoinedStreams<>(
        first, second, rule, spanMillis, Optional.of(new Late<>(ofFirst, ofSecond)));
  }

  /**
   * Makes a record of each two that belong together.
   *
   * @param id unique in the job, stable over its versions: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param parallelism at most the number of key groups
   * @param serializer of the records that it makes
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
        Wanted.PAIRS,
        serializer);
  }

  /** Does the same with a class instead of its serializer. */
  public <O> Stream<O> map(
      String id,
      int parallelism,
      BiFunction<? super L, ? super R, ? extends O> result,
      Class<O> type) {
    return map(id, parallelism, result, Serializers.of(type));
  }

  /** Does the same with the job's default parallelism. */
  public <O> Stream<O> map(
      String id, BiFunction<? super L, ? super R, ? extends O> result, Serializer<O> serializer) {
    return map(id, first.records().job().defaultParallelism(), result, serializer);
  }

  /** Does the same with the default parallelism, and a class instead of its serializer. */
  public <O> Stream<O> map(
      String id, BiFunction<? super L, ? super R, ? extends O> result, Class<O> type) {
    return map(id, result, Serializers.of(type));
  }

  /**
   * Passes on each record of the first stream to which one of the second belongs: once, however
   * many there are.
   */
  public Stream<L> matched(String id, int parallelism) {
    return add(id, parallelism, (one, other) -> one, Wanted.FIRSTS, first.records().serializer());
  }

  /** Does the same with the job's default parallelism. */
  public Stream<L> matched(String id) {
    return matched(id, first.records().job().defaultParallelism());
  }

  /**
   * The same, and one of each record of the first stream to which none of the second belongs: once
   * it is certain that none will.
   */
  public <O> Stream<O> mapAll(
      String id,
      int parallelism,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      Serializer<O> serializer) {
    return add(id, parallelism, result, Wanted.ALL, serializer);
  }

  /** Does the same with a class instead of its serializer. */
  public <O> Stream<O> mapAll(
      String id,
      int parallelism,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      Class<O> type) {
    return mapAll(id, parallelism, result, Serializers.of(type));
  }

  /** Does the same with the job's default parallelism. */
  public <O> Stream<O> mapAll(
      String id, BiFunction<? super L, Optional<R>, ? extends O> result, Serializer<O> serializer) {
    return mapAll(id, first.records().job().defaultParallelism(), result, serializer);
  }

  /** Does the same with the default parallelism, and a class instead of its serializer. */
  public <O> Stream<O> mapAll(
      String id, BiFunction<? super L, Optional<R>, ? extends O> result, Class<O> type) {
    return mapAll(id, result, Serializers.of(type));
  }

  private <O> Stream<O> add(
      String id,
      int parallelism,
      BiFunction<? super L, Optional<R>, ? extends O> result,
      Wanted wanted,
      Serializer<O> serializer) {
    Plan<L, R, O> plan =
        new Plan<>(
            at(id, first.records()),
            at(id, second.records()),
            first.records().serializer(),
            second.records().serializer(),
            result,
            wanted,
            late);
    // In an interval join, which record matches first is chance, and so would be the timestamp.
    boolean byChance = wanted == Wanted.FIRSTS && rule instanceof JoinRule.Within;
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
