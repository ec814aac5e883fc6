package io.cairn.connect;

import io.cairn.api.Serializer;
import io.cairn.api.Source;
import io.cairn.api.TypedInput;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supplies the instances of a source and knows the type of its records, so that a job need not name
 * the type.
 *
 * @param serializer supplies the default serializer. It is called only if the job names no type,
 *     because a job may bring its own serializer for a class that Cairn cannot serialize.
 */
record TypedSource<T>(Supplier<Source<T>> sources, Supplier<Serializer<T>> serializer)
    implements Supplier<Source<T>>, TypedInput<T> {
  @Override
  public Source<T> get() {
    return sources.get();
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(serializer.get());
  }
}
