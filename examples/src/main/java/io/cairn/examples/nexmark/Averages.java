package io.cairn.examples.nexmark;

import io.cairn.api.KeyedContext;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Output;
import io.cairn.api.ValueState;
import io.cairn.examples.nexmark.JoinQueries.Average;
import java.util.function.ToLongFunction;

/** Emits, for each record, the average of all values that its key has had so far. */
final class Averages<T> implements KeyedOperator<Long, T, Average> {
  private final ToLongFunction<T> number;

  @SuppressWarnings("NullAway.Init") // open sets it before any other call
  private ValueState<Total> total;

  private record Total(long count, long sum) {}

  Averages(ToLongFunction<T> number) {
    this.number = number;
  }

  @Override
  public void open(KeyedContext context) {
    total = context.value("total", Total.class);
  }

  @Override
  public void process(Long key, T record, Output<Average> out) throws Exception {
    Total before = total.getOr(new Total(0, 0));
    Total now = new Total(before.count() + 1, before.sum() + number.applyAsLong(record));
    total.put(now);
    out.emit(new Average(key, now.sum() / now.count()));
  }
}
