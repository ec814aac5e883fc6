package io.cairn.examples.nexmark;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.ValueState;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Keeps the top values of each key in a given order, and emits them whenever they change. */
final class Best<K, T, V, R> implements KeyedOperator<K, T, R> {
  private final int most;
  private final Comparator<V> order;
  private final Serializer<List<V>> serializer;
  private final Function<T, V> value;
  private final BiFunction<K, List<V>, R> result;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<List<V>> best;

  Best(
      int most,
      Comparator<V> order,
      Class<V> type,
      Function<T, V> value,
      BiFunction<K, List<V>, R> result) {
    this.most = most;
    this.order = order;
    this.serializer = Serializers.listOf(Serializers.of(type));
    this.value = value;
    this.result = result;
  }

  @Override
  public void open(KeyedContext context) {
    best = context.value("best", serializer);
  }

  @Override
  public void process(K key, T record, Output<R> out) throws Exception {
    List<V> before = best.getOr(List.of());
    List<V> now = JoinQueries.best(before, value.apply(record), most, order);
    if (!now.equals(before)) {
      best.put(now);
      out.emit(result.apply(key, now));
    }
  }
}
