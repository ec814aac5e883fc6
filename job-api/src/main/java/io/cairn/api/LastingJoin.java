package io.cairn.api;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The operator behind {@link KeyedStream#joinAll}. It joins each record with all earlier records of
 * the other stream that have the same key, and keeps every record for ever.
 */
final class LastingJoin<K, L, R, O> implements KeyedPair<K, L, R, O> {
  private final Serializer<L> firstForm;
  private final Serializer<R> secondForm;
  private final BiFunction<? super L, ? super R, ? extends O> result;
  private @Nullable ListState<L> firsts;
  private @Nullable ListState<R> seconds;

  LastingJoin(
      Serializer<L> firstForm,
      Serializer<R> secondForm,
      BiFunction<? super L, ? super R, ? extends O> result) {
    this.firstForm = firstForm;
    this.secondForm = secondForm;
    this.result = result;
  }

  @Override
  public void open(KeyedContext context) {
    firsts = context.list("first", firstForm);
    seconds = context.list("second", secondForm);
  }

  @Override
  public void process(K key, L record, Output<O> out) throws Exception {
    if (firsts != null && seconds != null) {
      firsts.add(record);
      for (R other : seconds.get()) {
        out.emit(result.apply(record, other));
      }
    }
  }

  @Override
  public void processOther(K key, R record, Output<O> out) throws Exception {
    if (firsts != null && seconds != null) {
      seconds.add(record);
      for (L other : firsts.get()) {
        out.emit(result.apply(other, record));
      }
    }
  }
}
