package io.cairn.examples.nexmark;

import io.cairn.api.Aggregate;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** An aggregate that keeps the record with the greatest value, or all of them if several tie. */
final class Greatest<T> implements Aggregate<T, List<T>, List<T>> {
  private final ToLongFunction<T> number;
  private final Serializer<List<T>> serializer;

  Greatest(ToLongFunction<T> number, Class<T> type) {
    this.number = number;
    this.serializer = Serializers.listOf(Serializers.of(type));
  }

  @Override
  public List<T> begin() {
    return List.of();
  }

  @Override
  public List<T> add(List<T> known, T record) {
    long more = known.isEmpty() ? 1 : number.applyAsLong(record) - number.applyAsLong(known.get(0));
    return more < 0 ? known : more > 0 ? List.of(record) : merge(known, List.of(record));
  }

  @Override
  public List<T> merge(List<T> one, List<T> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.isEmpty() ? other : one;
    }
    long more = number.applyAsLong(one.get(0)) - number.applyAsLong(other.get(0));
    if (more != 0) {
      return more > 0 ? one : other;
    }
    List<T> both = new ArrayList<>(one);
    both.addAll(other);
    return both;
  }

  @Override
  public List<T> result(List<T> known) {
    return known;
  }

  @Override
  public Serializer<List<T>> serializer() {
    return serializer;
  }
}
