package io.cairn.api;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Two streams that are grouped by the same key. Immutable.
 *
 * @param <K> the key
 * @param <L> the records of the first
 * @param <R> the records of the second
 */
public final class PairedStreams<K, L, R> {
  private final KeyedStream<K, L> first;
  private final KeyedStream<K, R> second;
  private final long aheadMillis;

  PairedStreams(KeyedStream<K, L> first, KeyedStream<K, R> second, long aheadMillis) {
    this.first = first;
    this.second = second;
    this.aheadMillis = aheadMillis;
  }

  /**
   * Has the stream that is further in time wait where it is read, so that its records do not pile
   * up in the state when old input is read again. The lateness that {@link Stream#withWatermarks}
   * was given is added. Joins do it by themselves.
   *
   * @param ahead so much further it may be
   */
  public PairedStreams<K, L, R> inStep(Duration ahead) {
    return new PairedStreams<>(first, second, ahead.toMillis());
  }

  /**
   * Adds an operator with state for each key.
   *
   * @param id unique in the job, stable over its versions: {@code [a-z0-9][a-z0-9_-]{0,63}}
   * @param parallelism at most the number of key groups
   * @param serializer of the records that it emits
   */
  public <O> Stream<O> process(
      String id,
      int parallelism,
      Supplier<? extends KeyedPair<K, L, R, O>> code,
      Serializer<O> serializer) {
    return add(id, parallelism, code, TimestampUse.PASSES_ON, serializer);
  }

  /** Does the same with a class instead of its serializer. */
  public <O> Stream<O> process(
      String id, int parallelism, Supplier<? extends KeyedPair<K, L, R, O>> code, Class<O> type) {
    return process(id, parallelism, code, Serializers.of(type));
  }

  /** Does the same with the job's default parallelism. */
  public <O> Stream<O> process(
      String id, Supplier<? extends KeyedPair<K, L, R, O>> code, Serializer<O> serializer) {
    return process(id, first.records().job().defaultParallelism(), code, serializer);
  }

  /** Does the same with the default parallelism, and a class instead of its serializer. */
  public <O> Stream<O> process(
      String id, Supplier<? extends KeyedPair<K, L, R, O>> code, Class<O> type) {
    return process(id, code, Serializers.of(type));
  }

  <O> Stream<O> add(
      String id,
      int parallelism,
      Supplier<? extends KeyedPair<K, L, R, O>> code,
      TimestampUse use,
      Serializer<O> serializer) {
    KeyBy<L, K> one = first.keyBy();
    KeyBy<R, K> other = second.keyBy();
    if (!one.serializer().schema().equals(other.serializer().schema())) {
      throw new JobDefinitionException(
          "operator '%s': the keys are %s in one stream and %s in the other; make them alike"
              .formatted(id, one.serializer().schema(), other.serializer().schema()));
    }
    KeyBy<Sided<L, R>, K> both =
        new KeyBy<>(
            record ->
                record.first() != null
                    ? one.selector().apply(record.first())
                    : other.selector().apply(record.second()),
            one.serializer());
    JobBuilder job = first.records().job();
    job.add(
        Stream.transform(id, parallelism),
        new OperatorCode.OfKeyed<>(() -> TwoInputs.of(code.get()), both),
        TwoInputs.inputs(first.records().hashed(one), second.records().hashed(other), aheadMillis),
        use);
    return job.emittedBy(id, serializer);
  }
}
