package io.cairn.api;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The aggregate behind the minimums and maximums of {@link Aggregates}. It keeps the smallest value
 * according to a comparator. If two values are equal, the earlier one wins.
 *
 * <p>The accumulator is stored as one byte that is 1 if there is a value, and then the value.
 */
final class Extreme<T, V> implements Aggregate<T, Optional<V>, @Nullable V> {
  private final String name;
  private final Function<? super T, ? extends @Nullable V> valueOf;
  private final Comparator<? super V> order;
  private final Serializer<Optional<V>> serializer;

  Extreme(
      String name,
      Function<? super T, ? extends @Nullable V> valueOf,
      Comparator<? super V> order,
      Serializer<V> values) {
    this.name = name;
    this.valueOf = valueOf;
    this.order = order;
    this.serializer =
        Serializers.described(
            DescribedSerializer.container("extreme", List.of(values)),
            (accumulator, out) -> {
              out.writeBoolean(accumulator.isPresent());
              if (accumulator.isPresent()) {
                values.write(accumulator.get(), out);
              }
            },
            in -> in.readBoolean() ? Optional.of(values.read(in)) : Optional.empty());
  }

  @Override
  public List<String> storedNames() {
    return List.of(name);
  }

  @Override
  public Optional<V> begin() {
    return Optional.empty();
  }

  @Override
  public Optional<V> add(Optional<V> accumulator, T record) {
    return merge(accumulator, Optional.ofNullable(valueOf.apply(record)));
  }

  @Override
  public Optional<V> merge(Optional<V> one, Optional<V> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.isEmpty() ? other : one;
    }
    return order.compare(one.get(), other.get()) <= 0 ? one : other;
  }

  @Override
  @SuppressWarnings("NullAway") // NullAway does not see that the result type is nullable here.
  public @Nullable V result(Optional<V> accumulator) {
    return accumulator.orElse(null);
  }

  @Override
  public Serializer<Optional<V>> serializer() {
    return serializer;
  }
}
