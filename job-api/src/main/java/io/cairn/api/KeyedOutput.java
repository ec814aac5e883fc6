package io.cairn.api;

import java.util.Optional;

/**
 * Output in which a newer record replaces an older one of the same key, such as a table that is
 * written by upsert. A connector implements this in the supplier that it gives to {@link
 * Stream#sink}.
 *
 * <p>The job then keeps the records of each key in their order on the way to the sink, at any
 * parallelism: where it would send them round robin, it sends them by this key, or from each
 * instance to one fixed instance.
 *
 * @param <T> the record type
 */
public interface KeyedOutput<T> {

  /**
   * The key of a record in the output; empty if records do not replace each other. The selector and
   * the serializer must not throw, whatever is in the record: the sink deals with bad records.
   */
  Optional<KeyBy<T, ?>> outputKey();
}
