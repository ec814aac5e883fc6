package io.cairn.api;

import java.util.List;
import java.util.function.BinaryOperator;

/**
 * The aggregate behind {@link WindowedStream#reduce}. Its accumulator is a list of at most one
 * record, because a reduction has no value before its first record.
 */
final class Reduction<T> implements Aggregate<T, List<T>, T> {
  private final BinaryOperator<T> function;
  private final Serializer<List<T>> serializer;

  Reduction(BinaryOperator<T> function, Serializer<T> records) {
    this.function = function;
    this.serializer = Serializers.listOf(records);
  }

  @Override
  public List<String> storedNames() {
    return List.of("reduce");
  }

  @Override
  public List<T> begin() {
    return List.of();
  }

  @Override
  public List<T> add(List<T> accumulator, T record) {
    return List.of(
        accumulator.isEmpty()
            ? record
            : Step.resultOf("reduce", function.apply(accumulator.get(0), record)));
  }

  @Override
  public List<T> merge(List<T> one, List<T> other) {
    return other.isEmpty() ? one : add(one, other.get(0));
  }

  @Override
  public T result(List<T> accumulator) {
    return accumulator.get(0);
  }

  @Override
  public Serializer<List<T>> serializer() {
    return serializer;
  }
}
