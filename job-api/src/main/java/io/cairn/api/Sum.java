package io.cairn.api;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The aggregate behind the sums of doubles and decimals in {@link Aggregates}. It skips nulls.
 *
 * @param <N> the type of the numbers, which is immutable
 */
record Sum<T, N>(
    Function<? super T, ? extends @Nullable N> numberOf,
    N zero,
    BinaryOperator<N> plus,
    Serializer<N> serializer)
    implements Aggregate<T, N, N> {

  @Override
  public List<String> storedNames() {
    return List.of("sum");
  }

  @Override
  public N begin() {
    return zero;
  }

  @Override
  public N add(N sum, T record) {
    N number = numberOf.apply(record);
    return number == null ? sum : plus.apply(sum, number);
  }

  @Override
  public N merge(N one, N other) {
    return plus.apply(one, other);
  }

  @Override
  public N result(N sum) {
    return sum;
  }
}
