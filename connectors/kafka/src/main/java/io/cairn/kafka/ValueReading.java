package io.cairn.kafka;

import io.cairn.api.BadRecordException;
import io.cairn.api.Serializer;
import io.cairn.api.TypedInput;
import io.cairn.formats.MessageForm;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns the value of a message into a record. It returns null only for a tombstone. */
record ValueReading<T>(MessageForm<T> form) implements TopicInput.Reading<T> {

  /**
   * Creates a {@link ValueReading} for each source instance. It also reports the record serializer
   * that the supplier of the {@link MessageForm}s declares.
   */
  record Factory<T>(Supplier<MessageForm<T>> forms)
      implements Supplier<TopicInput.Reading<T>>, TypedInput<T> {
    @Override
    public TopicInput.Reading<T> get() {
      return new ValueReading<>(forms.get().nonBlocking());
    }

    @Override
    public Optional<Serializer<T>> recordSerializer() {
      return TopicInput.serializerOf(forms);
    }
  }

  @Override
  public @Nullable T read(Message message) throws Exception {
    byte[] value = message.value();
    if (value == null) {
      return null;
    }
    T record = form.read(value);
    if (record == null) {
      throw new BadRecordException("its parser returned null");
    }
    return record;
  }
}
