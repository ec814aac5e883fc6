package io.cairn.formats;

import java.io.IOException;
import java.util.function.Supplier;

/**
 * How a record by itself lies in bytes, as in a message of a queue. Of one thread: whoever has
 * several makes one for each, so descriptions are {@link Supplier}s, as those of {@link Messages}.
 *
 * @param <T> the record type
 */
public interface MessageForm<T> {

  /**
   * Reads a record.
   *
   * @throws Exception what is wrong with it, in one line, which may quote it. Among its causes or
   *     its suppressed exceptions may be an {@link io.cairn.api.BadRecordException} that says it
   *     without any value. A {@link RegistryException} says nothing about the message.
   */
  T read(byte[] bytes) throws Exception;

  /**
   * This form for a source, which must not wait. Where {@link #read} would wait for a schema
   * registry, it throws a {@link RegistryException#isTransient transient} exception at once, and
   * the caller offers the same message again later.
   */
  default MessageForm<T> nonBlocking() {
    return this;
  }

  byte[] write(T record) throws IOException;
}
