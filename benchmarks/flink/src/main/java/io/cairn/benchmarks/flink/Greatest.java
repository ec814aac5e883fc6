package io.cairn.benchmarks.flink;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.apache.flink.api.common.functions.AggregateFunction;

/**
 * A Flink aggregate function that keeps the record with the highest value, or all such records if
 * there is a tie.
 */
final class Greatest<T> implements AggregateFunction<T, List<T>, List<T>> {
  private static final long serialVersionUID = 1L;
  private final Measure<T> number;

  /** Extracts the value by which records are compared. */
  interface Measure<T> extends ToLongFunction<T>, Serializable {}

  Greatest(Measure<T> number) {
    this.number = number;
  }

  @Override
  public List<T> createAccumulator() {
    return new ArrayList<>(1);
  }

  @Override
  public List<T> add(T record, List<T> known) {
    long more = known.isEmpty() ? 1 : number.applyAsLong(record) - number.applyAsLong(known.get(0));
    if (more > 0) {
      known.clear();
    }
    if (more >= 0) {
      known.add(record);
    }
    return known;
  }

  @Override
  public List<T> getResult(List<T> known) {
    return known;
  }

  @Override
  public List<T> merge(List<T> one, List<T> other) {
    other.forEach(record -> add(record, one));
    return one;
  }
}
