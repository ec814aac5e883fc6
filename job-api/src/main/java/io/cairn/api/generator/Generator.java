package io.cairn.api.generator;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.TypedInput;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Describes a source that generates one record for each number from 0 on. By default the source
 * never ends, and emits its records as fast as the job takes them. This class is immutable: each
 * method returns a changed copy.
 *
 * <pre>{@code
 * job.source("visits", Generator.of(Visit::ofNumber, Visit.class).ratePerSecond(1_000))
 * }</pre>
 *
 * <p>{@link GeneratorSource} says how the parallel instances share the numbers.
 *
 * @param <T> the record type
 */
public final class Generator<T> implements Supplier<Source<T>>, TypedInput<T> {
  private final LongFunction<? extends T> records;
  private final Class<T> type;
  private final long count;
  private final double perSecond;

  private Generator(
      LongFunction<? extends T> records, Class<T> type, long count, double perSecond) {
    GeneratorSource.checkLimits(count, perSecond);
    this.records = records;
    this.type = type;
    this.count = count;
    this.perSecond = perSecond;
  }

  /** Returns a generator of the numbers 0, 1, 2 and so on. */
  public static Generator<Long> numbers() {
    return of(number -> number, Long.class);
  }

  /**
   * Returns a generator that makes a record of each number.
   *
   * @param records a function without side effects, which all instances call from their threads
   * @param type the class of the records
   */
  public static <T> Generator<T> of(LongFunction<? extends T> records, Class<T> type) {
    return new Generator<>(records, type, 0, 0);
  }

  /** Ends the input after this many records from all instances together. 0 means no end. */
  public Generator<T> count(long total) {
    return new Generator<>(records, type, total, perSecond);
  }

  /** Limits all instances together to this many records per second. 0 means no limit. */
  public Generator<T> ratePerSecond(double rate) {
    return new Generator<>(records, type, count, rate);
  }

  /** Creates the source for one task. */
  @Override
  public Source<T> get() {
    return new GeneratorSource<>(records, count, perSecond);
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(type));
  }
}
