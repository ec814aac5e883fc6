package io.cairn.api;

import java.util.Optional;

/**
 * An input that knows the type of its records. A connector implements this interface in the
 * supplier that it gives to {@link JobBuilder#source}, so that the job need not name the type a
 * second time. A format implements this interface to pass the record type on to its connector.
 *
 * @param <T> the record type
 */
public interface TypedInput<T> {
  /**
   * Returns the serializer of the records, or nothing if their type is not known. The type is
   * unknown, for example, if a user's function converts the records. This method is called while
   * the job is defined, and only if the job does not name the type itself.
   *
   * @throws IllegalArgumentException if the type is known but cannot be serialized
   */
  Optional<Serializer<T>> recordSerializer();
}
