package io.cairn.api;

import java.util.Optional;

/**
 * An output in which a newer record replaces an older one with the same key, such as a table that
 * is written by upsert. A connector implements this interface in the supplier that it gives to
 * {@link Stream#sink}.
 *
 * <p>The job then keeps the records of each key in order on their way to the sink, at any
 * parallelism. Instead of sending them round robin, it partitions them by this key, or sends them
 * from each task to one fixed task.
 *
 * @param <T> the record type
 */
public interface KeyedOutput<T> {

  /**
   * Returns the key of the output, or nothing if records do not replace each other. The selector
   * and the serializer must not throw for any record, because it is the sink that handles bad
   * records.
   */
  Optional<KeyBy<T, ?>> outputKey();
}
