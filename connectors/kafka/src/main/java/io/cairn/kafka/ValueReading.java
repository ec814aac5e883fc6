package io.cairn.kafka;

import io.cairn.api.BadRecordException;
import io.cairn.formats.MessageForm;
import org.jspecify.annotations.Nullable;

/** Makes a record of a message's value. It returns null for a tombstone, and for nothing else. */
record ValueReading<T>(MessageForm<T> form) implements TopicInput.Reading<T> {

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
