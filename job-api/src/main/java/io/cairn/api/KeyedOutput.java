package io.cairn.api;

import java.util.Optional;

/**
 * An output in which a newer record replaces an older one with the same key, such as a table that
 * is written by upsert. A connector implements this interface in the supplier that it gives to
 * {@link Stream#sink}.
 *
 * <p>The job then keeps the records of each key in order on their way to the sink, at any
 * parallelism. To do so, it avoids round robin. The edge into the sink is partitioned by the
 * output's key. On edges further upstream, each task sends all its records to one fixed task.
 *
 * @param <T> the record type
 */
public interface KeyedOutput<T> {

  /**
   * Returns the key of the output, or nothing if records do not replace each other. The key's
   * selector and serializer must not throw, even for a bad record. A bad record has to reach the
   * sink, which handles it.
   */
  Optional<KeyBy<T, ?>> outputKey();
}
