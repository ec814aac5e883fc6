package io.cairn.formats;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Supplies {@link MessageForm}s, and knows the class of the records that they read. A job that uses
 * this supplier therefore need not name that class.
 */
record TypedForms<T>(Class<T> type, Supplier<MessageForm<T>> forms)
    implements Supplier<MessageForm<T>>, TypedInput<T> {
  @Override
  public MessageForm<T> get() {
    return forms.get();
  }

  @Override
  public Optional<Serializer<T>> recordSerializer() {
    return Optional.of(Serializers.of(type));
  }
}
