package io.cairn.api;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.function.Function;

/**
 * Turns values into bytes and back. Serializers are used for records between tasks, for keys and
 * for state. {@link Serializers} has serializers for Java records and other common types.
 *
 * <p>An implementation must follow these rules:
 *
 * <ul>
 *   <li>It has no mutable state, because many threads use one instance.
 *   <li>{@code read} consumes exactly the bytes that {@code write} produced.
 *   <li>Equal keys give equal bytes, because the bytes of a key decide which task owns it.
 *   <li>The format does not change, because checkpoints hold bytes in the old format.
 * </ul>
 */
public interface Serializer<T> {

  void write(T value, DataOutput out) throws IOException;

  T read(DataInput in) throws IOException;

  /**
   * Returns the name of the format, such as {@code flight/2}. The name is stored with keys and
   * keyed state. State can be opened only by a serializer whose format name matches the stored one.
   * Change the name whenever the format changes.
   *
   * <p>The built-in serializers for Java records and protobuf messages return a description of the
   * class instead of a name. They also accept state that was written with an older version of that
   * class, provided that the change is compatible. See {@link Serializers}.
   */
  default String schema() {
    return "unnamed";
  }

  /**
   * Returns a serializer that also opens state of an earlier type, whose values it converts with a
   * function. Call this method once for each earlier type.
   *
   * <pre>{@code
   * record OldAccount(double balance) {} // a copy of the old class, under any name
   *
   * Serializers.of(Account.class)
   *     .migratedFrom(OldAccount.class, old -> new Account(Math.round(old.balance() * 100)));
   * }</pre>
   *
   * <p>Values are converted when they are read, and in the background. Later versions of the job
   * must keep the function until all values are converted. The check before an upgrade says when
   * that is the case, and refuses a version that lacks the function too early.
   *
   * @param function may be called several times for a value, and must give the same result each
   *     time, which is not null
   * @throws IllegalArgumentException if both types have the same schema, apart from class names
   */
  default <O> Serializer<T> migratedFrom(Class<O> old, Function<? super O, ? extends T> function) {
    return migratedFrom(Serializers.of(old), function);
  }

  /** Does the same as {@link #migratedFrom(Class, Function)} with the earlier serializer. */
  default <O> Serializer<T> migratedFrom(
      Serializer<O> old, Function<? super O, ? extends T> function) {
    return Serializers.migrating(this, old, function);
  }
}
