package io.cairn.formats;

import java.io.IOException;
import java.util.function.Supplier;

/**
 * A message form converts between one record and the bytes of one message, such as a Kafka message.
 * A form is not thread-safe. Connectors therefore take a {@link Supplier} of forms, such as those
 * from {@link Messages}, and create one form for each thread.
 *
 * @param <T> the record type
 */
public interface MessageForm<T> {

  /**
   * Reads a record from the bytes of a message.
   *
   * @throws Exception if the message cannot be read. The exception's text is one line and may quote
   *     the message. Its causes or suppressed exceptions may include a {@link
   *     io.cairn.api.BadRecordException} that gives the reason without any values. A {@link
   *     RegistryException} means that the schema registry failed, so the message itself may be
   *     valid.
   */
  T read(byte[] bytes) throws Exception;

  /**
   * Returns a variant of this form that never blocks. Sources need such a variant. Instead of
   * waiting for a schema registry, its {@link #read} throws a {@link RegistryException#isTransient
   * transient} exception at once. The caller then tries the same message again later.
   */
  default MessageForm<T> nonBlocking() {
    return this;
  }

  byte[] write(T record) throws IOException;
}
