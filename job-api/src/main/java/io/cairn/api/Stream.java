package io.cairn.api;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The records that one or several operators emit. Immutable; part of a definition, it holds none.
 *
 * @param <T> the record type
 */
public final class Stream<T> {
  private final JobBuilder job;
  private final List<Origin<T>> origins;
  private final Optional<Partitioning> partitioning;
  private final Optional<KeyBy<T, ?>> keyBy;
  private final boolean apart;

  /**
   * An operator that emits into the stream.
   *
   * @param side through which of its outputs; empty: the usual one
   * @param at how its records tell when they happened, if somebody has said so
   */
  record Origin<T>(
      String operator,
      Serializer<T> serializer,
      String side,
      Optional<ToLongFunction<? super T>> at) {
    Origin(String operator, Serializer<T> serializer) {
      this(operator, serializer, "", Optional.empty());
    }
  }

  Stream(JobBuilder job, List<Origin<T>> origins, Optional<Partitioning> partitioning) {
    this(job, origins, partitioning, Optional.empty(), false);
  }

  private Stream(
      JobBuilder job,
      List<Origin<T>> origins,
      Optional<Partitioning> partitioning,
      Optional<KeyBy<T, ?>> keyBy,
      boolean apart) {
    this.job = job;
    this.origins = List.copyOf(origins);
    this.partitioning = partitioning;
    this.keyBy = keyBy;
    this.apart = apart;
  }

  /**
   * Says when the records of a source happened. That gives this stream, and all that follow from
   * it, a watermark: what is older is late. The watermark waits for the slowest split that is not
   * idle, and is part of each checkpoint.
   *
   * @param at of a record; one for which it throws or returns null is a {@link BadRecordException
   *     bad record}
   * @param lateness how much older than the newest record of its split a record may be
   */
  public Stream<T> withWatermarks(Function<? super T, Instant> at, Duration lateness) {
    return withWatermarks(at, Watermarks.boundedOutOfOrderness(lateness));
  }

  /** The same with settings for idle input and for timestamps that are ahead of the clock. */
  public Stream<T> withWatermarks(Function<? super T, Instant> at, Watermarks watermarks) {
    return withWatermarksMillis(record -> millisOf(at.apply(record)), watermarks);
  }

  private static long millisOf(@Nullable Instant timestamp) {
    if (timestamp == null) {
      throw new BadRecordException("the record has no timestamp: the function of timed gave null");
    }
    return timestamp.toEpochMilli();
  }

  /** The same for records that have it in milliseconds since 1970. */
  public Stream<T> withWatermarksMillis(ToLongFunction<? super T> at, Duration lateness) {
    return withWatermarksMillis(at, Watermarks.boundedOutOfOrderness(lateness));
  }

  /** The same with settings for idle input and for timestamps that are ahead of the clock. */
  public Stream<T> withWatermarksMillis(ToLongFunction<? super T> at, Watermarks watermarks) {
    for (Origin<T> origin : origins) {
      job.time(origin, new EventTime<>(at, watermarks));
    }
    return dated(at);
  }

  /**
   * Takes the records that are {@link Watermarks#maxAheadOfClock far ahead of the clock} out of a
   * source's stream, and emits them to a side output, which {@link #side} must read. Say it after
   * {@code timed}.
   */
  public Stream<T> futureRecordsTo(SideOutput<T> output) {
    origins.forEach(origin -> job.futureRecordsTo(origin, output));
    return this;
  }

  /**
   * Says when the records of a later stream happened, where the time itself comes from the sources:
   * for {@link KeyedStream#window}.
   */
  public Stream<T> withTimestamps(Function<? super T, Instant> at) {
    return dated(record -> at.apply(record).toEpochMilli());
  }

  /** The same for records that have it in milliseconds since 1970. */
  public Stream<T> withTimestampsMillis(ToLongFunction<? super T> at) {
    return dated(at);
  }

  private Stream<T> dated(ToLongFunction<? super T> at) {
    return new Stream<>(
        job,
        origins.stream()
            .map(o -> new Origin<>(o.operator(), o.serializer(), o.side(), Optional.of(at)))
            .toList(),
        partitioning,
        keyBy,
        apart);
  }

  /** How the records tell when they happened; empty if nobody has said so of all of them. */
  Optional<ToLongFunction<? super T>> at() {
    Set<Optional<ToLongFunction<? super T>>> all = new HashSet<>();
    origins.forEach(origin -> all.add(origin.at()));
    return all.size() == 1 ? all.iterator().next() : Optional.empty();
  }

  /** Groups the records by a key, so that one task sees all records of a key. */
  public <K> KeyedStream<K, T> keyBy(
      Function<? super T, ? extends K> selector, Serializer<K> serializer) {
    return new KeyedStream<>(this, new KeyBy<>(selector, serializer));
  }

  /**
   * Adds an operator without keyed state. Instance i feeds instance i if the parallelisms are
   * equal, else records go round robin; {@link #forward} and {@link #rebalance} say it outright.
   *
   * @param id unique in the job, stable over its versions: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param serializer of the records that it emits
   */
  public <R> Stream<R> process(
      String id,
      int parallelism,
      Supplier<? extends Operator<T, R>> code,
      Serializer<R> serializer) {
    job.add(this, transform(id, parallelism), new OperatorCode.OfOperator<>(code));
    return emittedBy(id, serializer);
  }

  /**
   * Calls a service for each record, without waiting for one answer before the next call. It goes
   * on emitting and taking checkpoints while answers are awaited; those that a failure cuts off are
   * asked for again, so each record's results are emitted once.
   *
   * @param id as for {@link #process}, and so is the way to its instances
   * @param calls made anew for each task
   * @param serializer of the results
   */
  public <R> Stream<R> processAsync(
      String id, int parallelism, Supplier<AsyncCalls<T, R>> calls, Serializer<R> serializer) {
    Serializer<T> records = origins.get(0).serializer();
    Optional<KeyBy<T, ?>> by = keyBy;
    return separateThread()
        .process(id, parallelism, () -> new AsyncOperator<>(calls.get(), records, by), serializer);
  }

  /**
   * Adds an operator of which each instance also gets all records of another stream, such as rules.
   * That one needs no time, and nobody waits for its time.
   *
   * @param id as for {@link #process}, and so is the way to its instances
   * @param toAll its records go to every instance
   * @param serializer of the records that it emits
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      int parallelism,
      Stream<B> toAll,
      Supplier<? extends BroadcastOperator<T, B, R>> code,
      Serializer<R> serializer) {
    return processWith(
        toAll.broadcast(),
        transform(id, parallelism),
        new OperatorCode.OfOperator<>(() -> TwoInputs.of(code.get())),
        serializer);
  }

  /**
   * Joins each record with what another stream said last when it happened, such as the weather. One
   * instance does it all; {@link KeyedStream#asOf} finds something for each key, and does it in
   * several.
   */
  public <U> JoinedStreams<Integer, T, U> asOf(Stream<U> table) {
    return keyBy(record -> 0, Serializers.integers())
        .asOf(table.keyBy(record -> 0, Serializers.integers()));
  }

  /** The second stream of an operator, and how far the time of either may be ahead. */
  record Second<U>(Stream<U> stream, long aheadMillis) {}

  /** To be read by every instance. */
  Second<T> broadcast() {
    return new Second<>(
        new Stream<>(job, origins, Optional.of(Partitioning.BROADCAST), Optional.empty(), apart),
        Long.MAX_VALUE);
  }

  /** Adds an operator whose code gets {@link Sided} records of this stream and of another one. */
  <U, R> Stream<R> processWith(
      Second<U> second, OperatorDescription operator, OperatorCode code, Serializer<R> serializer) {
    if (second.stream().job != job) {
      throw new JobDefinitionException(
          "operator '" + operator.id() + "' reads streams of two jobs");
    }
    long ahead = second.aheadMillis();
    job.add(
        List.of(
            new JobBuilder.Input<>(
                this, new JobPlan.Entry<>(0, one -> new Sided<>(one, null), ahead)),
            new JobBuilder.Input<>(
                second.stream(), new JobPlan.Entry<>(1, two -> new Sided<>(null, two), ahead))),
        operator,
        code);
    return emittedBy(operator.id(), serializer);
  }

  /** For what has no keyed state, and yet is to see all records of a key. */
  Stream<T> hashed(KeyBy<T, ?> by) {
    return new Stream<>(job, origins, Optional.of(Partitioning.HASH), Optional.of(by), apart);
  }

  /**
   * Adds a sink. The way to its instances is chosen as for {@link #process}, but a {@link
   * KeyedOutput} gets the records of each key in their order.
   */
  public void sink(String id, int parallelism, Supplier<? extends Sink<T>> code) {
    job.add(
        this,
        new OperatorDescription(id, OperatorKind.SINK, parallelism),
        new OperatorCode.OfSink<>(code));
  }

  /**
   * The records of both, in any order between the two. Say {@code forward} and the like after it.
   */
  public Stream<T> union(Stream<T> other) {
    if (other.job != job) {
      throw new JobDefinitionException("union of streams of two jobs");
    }
    List<Origin<T>> both = new ArrayList<>(origins);
    both.addAll(other.origins);
    Set<String> seen = new HashSet<>();
    for (Origin<T> origin : both) {
      if (!seen.add(origin.operator())) {
        throw new JobDefinitionException(
            "union has the records of operator '" + origin.operator() + "' twice");
      }
    }
    return new Stream<>(job, both, Optional.empty());
  }

  /** What the operators of this stream emit to a side output. */
  public <S> Stream<S> side(SideOutput<S> output) {
    return new Stream<>(
        job,
        origins.stream()
            .map(
                origin ->
                    new Origin<>(
                        origin.operator(), output.serializer(), output.id(), Optional.empty()))
            .toList(),
        Optional.empty());
  }

  /** Instance i feeds instance i of what comes next, which must have the same parallelism. */
  public Stream<T> forward() {
    return new Stream<>(job, origins, Optional.of(Partitioning.FORWARD), Optional.empty(), apart);
  }

  /** Records go round robin to the instances of what comes next. */
  public Stream<T> rebalance() {
    return new Stream<>(job, origins, Optional.of(Partitioning.REBALANCE));
  }

  /**
   * What comes next has a thread of its own: for code that is slow, or waits, beside what feeds it.
   */
  public Stream<T> separateThread() {
    return new Stream<>(job, origins, partitioning, keyBy, true);
  }

  <K, R> Stream<R> processKeyed(
      OperatorDescription operator, OperatorCode.OfKeyed<K, T, R> code, Serializer<R> serializer) {
    job.add(hashed(code.keyBy()), operator, code);
    return emittedBy(operator.id(), serializer);
  }

  static OperatorDescription transform(String id, int parallelism) {
    return new OperatorDescription(id, OperatorKind.TRANSFORM, parallelism);
  }

  boolean isApart() {
    return apart;
  }

  List<Origin<T>> origins() {
    return origins;
  }

  Optional<Partitioning> partitioning() {
    return partitioning;
  }

  Optional<KeyBy<T, ?>> keyBy() {
    return keyBy;
  }

  private <R> Stream<R> emittedBy(String id, Serializer<R> serializer) {
    return new Stream<>(job, List.of(new Origin<>(id, serializer)), Optional.empty());
  }

  /**
   * The former name of {@link #withWatermarks}.
   *
   * @deprecated use {@link #withWatermarks}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timed(Function<? super T, Instant> at, Duration lateness) {
    return withWatermarks(at, lateness);
  }

  /**
   * The former name of {@link #withWatermarks}.
   *
   * @deprecated use {@link #withWatermarks}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timed(Function<? super T, Instant> at, Watermarks watermarks) {
    return withWatermarks(at, watermarks);
  }

  /**
   * The former name of {@link #withTimestamps}.
   *
   * @deprecated use {@link #withTimestamps}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timed(Function<? super T, Instant> at) {
    return withTimestamps(at);
  }

  /**
   * The former name of {@link #withWatermarksMillis}.
   *
   * @deprecated use {@link #withWatermarksMillis}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timedMillis(ToLongFunction<? super T> at, Duration lateness) {
    return withWatermarksMillis(at, lateness);
  }

  /**
   * The former name of {@link #withWatermarksMillis}.
   *
   * @deprecated use {@link #withWatermarksMillis}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timedMillis(ToLongFunction<? super T> at, Watermarks watermarks) {
    return withWatermarksMillis(at, watermarks);
  }

  /**
   * The former name of {@link #withTimestampsMillis}.
   *
   * @deprecated use {@link #withTimestampsMillis}
   */
  @Deprecated(since = "0.4.0")
  public Stream<T> timedMillis(ToLongFunction<? super T> at) {
    return withTimestampsMillis(at);
  }
}
