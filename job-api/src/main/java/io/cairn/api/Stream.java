package io.cairn.api;

import io.cairn.api.JobGraphDraft.Input;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A stream of records in the definition of a job. A stream is immutable and holds no records: each
 * method adds something to the job, or returns a new stream.
 *
 * <pre>{@code
 * job.source("orders", kafka.source("orders", Messages.json(Order.class)))
 *     .validate(order -> order.amount() != null, "the order has no amount")
 *     .filter(Order::paid)
 *     .map(Invoice::of, Invoice.class)
 *     .sink("invoices", database.upsert(Invoice.class, "invoices", "id"));
 * }</pre>
 *
 * <p><b>Stateless steps.</b> {@link #map}, {@link #flatMap}, {@link #filter} and {@link #validate}
 * run in the tasks that emit the records. They need no id and no task slot, and a new version of
 * the job may add or remove them. The function of a step is shared by all tasks in one process, so
 * it must keep no state. Use {@link #process} for code that needs state or a parallelism of its
 * own.
 *
 * <p><b>Timestamps.</b> After {@link #withWatermarks}, each result of a step or an operator
 * inherits the timestamp of the record that caused it. The timestamp of a window's result is the
 * last millisecond of the window. A record that a timer emits gets the time of that timer.
 *
 * <p><b>Null.</b> A record or a key must not be null. If it is an instance of a Java record class,
 * its fields may be null, both between operators and in state. Lists, sets and maps must not
 * contain null.
 *
 * @param <T> the record type
 */
public final class Stream<T> {
  private final JobBuilder job;
  private final List<Origin<T>> origins;
  private final Optional<Partitioning> partitioning;
  private final Optional<KeyBy<T, ?>> keyBy;
  private final boolean ownThread;

  Stream(JobBuilder job, List<Origin<T>> origins) {
    this(job, origins, Optional.empty(), Optional.empty(), false);
  }

  private Stream(
      JobBuilder job,
      List<Origin<T>> origins,
      Optional<Partitioning> partitioning,
      Optional<KeyBy<T, ?>> keyBy,
      boolean ownThread) {
    this.job = job;
    this.origins = List.copyOf(origins);
    this.partitioning = partitioning;
    this.keyBy = keyBy;
    this.ownThread = ownThread;
  }

  /** Turns each record into one other record, which must not be null. */
  public <R> Stream<R> map(Function<? super T, ? extends R> function, Class<R> type) {
    return map(function, Serializers.of(type));
  }

  /** Does the same as {@link #map(Function, Class)} with a serializer for the results. */
  public <R> Stream<R> map(Function<? super T, ? extends R> function, Serializer<R> serializer) {
    return from(origin -> origin.then(Step.Kind.TRANSFORMS, Step.mapping(function), serializer));
  }

  /** Turns each record into any number of records. */
  public <R> Stream<R> flatMap(FlatMapFunction<? super T, R> function, Class<R> type) {
    return flatMap(function, Serializers.of(type));
  }

  /**
   * Does the same as {@link #flatMap(FlatMapFunction, Class)} with a serializer for the results.
   */
  public <R> Stream<R> flatMap(FlatMapFunction<? super T, R> function, Serializer<R> serializer) {
    Step.Code<T, R> code = (record, timestamp, out) -> function.apply(record, out);
    return from(origin -> origin.then(Step.Kind.TRANSFORMS, code, serializer));
  }

  /** Keeps the records for which the predicate is true, and drops the others. */
  public Stream<T> filter(Predicate<? super T> keep) {
    return from(origin -> origin.then(Step.Kind.INSPECTS, Step.filtering(keep)));
  }

  /**
   * Keeps the records for which the predicate is true, and {@link Output#reject rejects} the
   * others, so that they go to the job's dead-letter sink with this reason.
   */
  public Stream<T> validate(Predicate<? super T> isValid, String reason) {
    return from(origin -> origin.then(Step.Kind.INSPECTS, Step.validating(isValid, reason)));
  }

  private <R> Stream<R> from(Function<Origin<T>, Origin<R>> change) {
    List<Origin<R>> changed = origins.stream().map(change).toList();
    return new Stream<>(job, changed, partitioning, Optional.empty(), ownThread);
  }

  /**
   * Assigns timestamps to the records of a source, and starts a watermark that also reaches all
   * downstream operators. A record that is older than the watermark is late. The watermark waits
   * for the slowest split that is not idle, and is stored in each checkpoint. Only stateless steps
   * may stand between the source and this call.
   *
   * @param at returns the timestamp of a record; a record for which it throws or returns null is a
   *     {@link BadRecordException bad record}
   * @param outOfOrderness how far a record's timestamp may lag behind the newest timestamp in the
   *     same split
   */
  public Stream<T> withWatermarks(Function<? super T, Instant> at, Duration outOfOrderness) {
    return withWatermarks(at, Watermarks.boundedOutOfOrderness(outOfOrderness));
  }

  /**
   * Does the same as {@link #withWatermarks(Function, Duration)} with settings for idle splits and
   * for timestamps that lie in the future.
   */
  public Stream<T> withWatermarks(Function<? super T, Instant> at, Watermarks watermarks) {
    return withWatermarksMillis(record -> millisOf(at.apply(record)), watermarks);
  }

  private static long millisOf(@Nullable Instant timestamp) {
    if (timestamp == null) {
      throw new BadRecordException("the record has no timestamp: the timestamp function gave null");
    }
    return timestamp.toEpochMilli();
  }

  /** Does the same as {@link #withWatermarks} for timestamps in milliseconds since 1970. */
  public Stream<T> withWatermarksMillis(ToLongFunction<? super T> at, Duration outOfOrderness) {
    return withWatermarksMillis(at, Watermarks.boundedOutOfOrderness(outOfOrderness));
  }

  /**
   * Does the same as {@link #withWatermarksMillis(ToLongFunction, Duration)} with settings for idle
   * splits and for timestamps that lie in the future.
   */
  public Stream<T> withWatermarksMillis(ToLongFunction<? super T> at, Watermarks watermarks) {
    origins.forEach(origin -> job.assignWatermarks(origin, new EventTime<>(at, watermarks)));
    return from(origin ->
            origin.step().isEmpty()
                ? origin
                : origin.then(Step.Kind.ASSIGNS_WATERMARKS, Step.filtering(record -> true)))
        .withTimestampsMillis(at);
  }

  /**
   * Takes the records whose timestamps are {@link Watermarks#maxAheadOfClock far in the future} out
   * of a source's stream, and emits them to a side output. Call this method right after {@link
   * #withWatermarks}. The job must read the side output with {@link #side}.
   */
  public Stream<T> futureRecordsTo(SideOutput<T> output) {
    origins.forEach(origin -> job.futureRecordsTo(origin, output));
    return this;
  }

  /**
   * Assigns new timestamps, which are extracted from the records and replace the inherited ones.
   * The watermark still comes from the sources, so a record with an older timestamp may be late.
   */
  public Stream<T> withTimestamps(Function<? super T, Instant> at) {
    return withTimestampsMillis(record -> millisOf(at.apply(record)));
  }

  /** Does the same as {@link #withTimestamps} for timestamps in milliseconds since 1970. */
  public Stream<T> withTimestampsMillis(ToLongFunction<? super T> at) {
    return from(origin -> origin.withTimestamps(at));
  }

  /** Groups the records by a key, so that one task sees all records of a key. */
  public <K> KeyedStream<K, T> keyBy(Function<? super T, ? extends K> selector, Class<K> type) {
    return keyBy(selector, Serializers.of(type));
  }

  /**
   * Does the same as {@link #keyBy(Function, Class)} with a serializer for the keys. Equal keys
   * must give equal bytes.
   */
  public <K> KeyedStream<K, T> keyBy(
      Function<? super T, ? extends K> selector, Serializer<K> serializer) {
    return new KeyedStream<>(this, new KeyBy<>(selector, serializer));
  }

  /**
   * Adds an operator without keyed state. If it has the same parallelism as the operator before it,
   * a forward edge connects them, so that task i feeds task i. Otherwise records are distributed
   * round robin. {@link #forward} and {@link #rebalance} make that choice explicitly.
   *
   * @param id the operator's id; see {@link JobBuilder}
   * @param code makes one instance for each task
   * @param serializer the serializer of the results
   */
  public <R> Stream<R> process(
      String id,
      int parallelism,
      Supplier<? extends Operator<T, R>> code,
      Serializer<R> serializer) {
    OperatorCode operator = new OperatorCode.OfOperator<>(code);
    return add(transform(id, parallelism), operator, TimestampUse.PASSES_ON, serializer);
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with a class instead of
   * its serializer.
   */
  public <R> Stream<R> process(
      String id, int parallelism, Supplier<? extends Operator<T, R>> code, Class<R> type) {
    return process(id, parallelism, code, Serializers.of(type));
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with the job's default
   * parallelism.
   */
  public <R> Stream<R> process(
      String id, Supplier<? extends Operator<T, R>> code, Serializer<R> serializer) {
    return process(id, job.defaultParallelism(), code, serializer);
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <R> Stream<R> process(String id, Supplier<? extends Operator<T, R>> code, Class<R> type) {
    return process(id, code, Serializers.of(type));
  }

  /**
   * Adds an operator for asynchronous I/O: it calls a service for each record, without waiting for
   * one answer before the next call. Checkpoints continue while calls are in flight. A call that is
   * interrupted by a failure is repeated after the restore, and the results of each record are
   * emitted once. The results inherit no timestamps; use {@link #withTimestamps} before a window or
   * a join.
   *
   * @param calls makes one instance for each task
   * @param serializer the serializer of the results
   */
  public <R> Stream<R> processAsync(
      String id, int parallelism, Supplier<AsyncCalls<T, R>> calls, Serializer<R> serializer) {
    Serializer<T> records = serializer();
    Optional<KeyBy<T, ?>> by = keyBy;
    OperatorCode code =
        new OperatorCode.OfOperator<T, R>(() -> new AsyncOperator<>(calls.get(), records, by));
    return separateThread().add(transform(id, parallelism), code, TimestampUse.DROPS, serializer);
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
    return processAsync(id, job.defaultParallelism(), calls, serializer);
  }

  /**
   * Does the same as {@link #processAsync(String, int, Supplier, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
  public <R> Stream<R> processAsync(String id, Supplier<AsyncCalls<T, R>> calls, Class<R> type) {
    return processAsync(id, calls, Serializers.of(type));
  }

  /**
   * Adds an operator that also reads a broadcast stream, such as a stream of rules. Every task
   * receives all broadcast records. The broadcast stream needs no watermark, and the operator's
   * watermark does not wait for it.
   *
   * @param toAll the broadcast stream
   * @param serializer the serializer of the results
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      int parallelism,
      Stream<B> toAll,
      Supplier<? extends BroadcastOperator<T, B, R>> code,
      Serializer<R> serializer) {
    job.add(
        transform(id, parallelism),
        new OperatorCode.OfOperator<>(() -> TwoInputs.of(code.get())),
        TwoInputs.inputs(this, toAll.broadcast(), Long.MAX_VALUE),
        TimestampUse.PASSES_ON);
    return job.emittedBy(id, serializer);
  }

  /**
   * Does the same as {@link #processBroadcast(String, int, Stream, Supplier, Serializer)} with a
   * class instead of its serializer.
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      int parallelism,
      Stream<B> toAll,
      Supplier<? extends BroadcastOperator<T, B, R>> code,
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
      Supplier<? extends BroadcastOperator<T, B, R>> code,
      Serializer<R> serializer) {
    return processBroadcast(id, job.defaultParallelism(), toAll, code, serializer);
  }

  /**
   * Does the same as {@link #processBroadcast(String, int, Stream, Supplier, Serializer)} with the
   * default parallelism, and a class instead of its serializer.
   */
  public <B, R> Stream<R> processBroadcast(
      String id,
      Stream<B> toAll,
      Supplier<? extends BroadcastOperator<T, B, R>> code,
      Class<R> type) {
    return processBroadcast(id, toAll, code, Serializers.of(type));
  }

  /**
   * Begins a temporal join without a key. Each record of this stream is joined with the latest
   * record of the other stream that is not newer than it. For example, a trip is joined with the
   * last weather report before it. One task does all the work. To join by key and in parallel, use
   * {@link KeyedStream#asOf}.
   */
  public <U> JoinedStreams<Integer, T, U> asOf(Stream<U> table) {
    return keyBy(record -> 0, Integer.class).asOf(table.keyBy(record -> 0, Integer.class));
  }

  /**
   * Adds a sink. Records are distributed to its tasks as for {@link #process}, except that a {@link
   * KeyedOutput} gets the records of each key in their order.
   */
  public void sink(String id, int parallelism, Supplier<? extends Sink<T>> code) {
    job.add(
        new OperatorDescription(id, OperatorKind.SINK, parallelism),
        new OperatorCode.OfSink<>(code),
        List.of(Input.only(this)),
        TimestampUse.DROPS);
  }

  /** Does the same as {@link #sink(String, int, Supplier)} with the job's default parallelism. */
  public void sink(String id, Supplier<? extends Sink<T>> code) {
    sink(id, job.defaultParallelism(), code);
  }

  /**
   * Returns the records of both streams, interleaved in any order. If you need {@link #forward} or
   * {@link #rebalance}, call it on the union and not on its inputs.
   */
  public Stream<T> union(Stream<T> other) {
    JobGraphDraft.check(other.job == job, "union cannot combine the streams of two different jobs");
    List<Origin<T>> both = new ArrayList<>(origins);
    for (Origin<T> origin : other.origins) {
      JobGraphDraft.check(
          origins.stream().noneMatch(origin::hasSameRecordsAs),
          "union has the records of operator '" + origin.operator() + "' twice");
      both.add(origin);
    }
    return new Stream<>(job, both);
  }

  /**
   * Returns the stream of a side output. It has the records that are emitted to this side output by
   * the operators that produce this stream, or by the stateless steps after those operators.
   */
  public <S> Stream<S> side(SideOutput<S> output) {
    return new Stream<>(
        job,
        origins.stream()
            .map(Origin::operator)
            .distinct()
            .map(operator -> job.origin(operator, output.id(), output.serializer()))
            .toList());
  }

  /** Connects task i to task i of the next operator, which must have the same parallelism. */
  public Stream<T> forward() {
    return partitioned(Partitioning.FORWARD, Optional.empty());
  }

  /** Distributes the records round robin to the tasks of the next operator. */
  public Stream<T> rebalance() {
    return new Stream<>(job, origins).partitioned(Partitioning.REBALANCE, Optional.empty());
  }

  /** Starts a new operator chain with the next operator. Use it for code that is slow or waits. */
  public Stream<T> separateThread() {
    return new Stream<>(job, origins, partitioning, keyBy, true);
  }

  Stream<T> broadcast() {
    return partitioned(Partitioning.BROADCAST, Optional.empty());
  }

  Stream<T> hashed(KeyBy<T, ?> by) {
    return partitioned(Partitioning.HASH, Optional.of(by));
  }

  private Stream<T> partitioned(Partitioning how, Optional<KeyBy<T, ?>> by) {
    return new Stream<>(job, origins, Optional.of(how), by, ownThread);
  }

  /** Adds an operator that reads only this stream, and returns the stream of its results. */
  <R> Stream<R> add(
      OperatorDescription operator, OperatorCode code, TimestampUse use, Serializer<R> results) {
    job.add(operator, code, List.of(Input.only(this)), use);
    return job.emittedBy(operator.id(), results);
  }

  static OperatorDescription transform(String id, int parallelism) {
    return new OperatorDescription(id, OperatorKind.TRANSFORM, parallelism);
  }

  /**
   * Returns the function that gets the timestamp from a record. For a union, returns nothing unless
   * all its inputs use the same function.
   */
  Optional<ToLongFunction<? super T>> at() {
    boolean same = origins.stream().map(Origin::at).distinct().count() == 1;
    return same ? origins.get(0).at() : Optional.empty();
  }

  boolean hasTimestamps() {
    return origins.stream().allMatch(Origin::hasTimestamps);
  }

  boolean hasOwnThread() {
    return ownThread;
  }

  Serializer<T> serializer() {
    return origins.get(0).serializer();
  }

  JobBuilder job() {
    return job;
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
}
