package io.cairn.api;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Two streams that are grouped by the same key, for a {@link KeyedPair} operator that reads both.
 * {@link KeyedStream#with} returns it. Flink calls this connected streams. This class is immutable.
 *
 * @param <K> the key type
 * @param <L> the record type of the first stream
 * @param <R> the record type of the second stream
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
   * Aligns the watermarks of the two streams. The operator stops reading a stream whose watermark
   * is too far ahead of the other's. This keeps the records of the faster stream from piling up in
   * the state when old input is replayed. The built-in joins align their inputs automatically.
   *
   * @param ahead how far a stream may be ahead. The out-of-orderness from {@link
   *     Stream#withWatermarks} is added to it.
   */
  public PairedStreams<K, L, R> inStep(Duration ahead) {
    return new PairedStreams<>(first, second, ahead.toMillis());
  }

  /**
   * Adds an operator with keyed state that reads both streams.
   *
   * @param id the operator's id; see {@link JobBuilder}
   * @param parallelism the number of tasks, at most the number of key groups
   * @param serializer the serializer of the results
   */
  public <O> Stream<O> process(
      String id,
      int parallelism,
      Supplier<? extends KeyedPair<K, L, R, O>> code,
      Serializer<O> serializer) {
    return add(id, parallelism, code, TimestampUse.PASSES_ON, serializer);
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with a class instead of
   * its serializer.
   */
  public <O> Stream<O> process(
      String id, int parallelism, Supplier<? extends KeyedPair<K, L, R, O>> code, Class<O> type) {
    return process(id, parallelism, code, Serializers.of(type));
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with the job's default
   * parallelism.
   */
  public <O> Stream<O> process(
      String id, Supplier<? extends KeyedPair<K, L, R, O>> code, Serializer<O> serializer) {
    return process(id, first.records().job().defaultParallelism(), code, serializer);
  }

  /**
   * Does the same as {@link #process(String, int, Supplier, Serializer)} with the default
   * parallelism, and a class instead of its serializer.
   */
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
          "operator '%s': the keys are %s in one stream and %s in the other; use the same key type"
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
