package io.cairn.coordinator.checkpoint.value;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * How a record's component is written: as this field of a protobuf message, in the log, in
 * snapshots and in metadata. On a record it is its number among those of its kind: the events, the
 * outcomes, the records of a snapshot. On a constant of a {@link Coded} enum it gives only the
 * level and the feature. So the records are the schema, and {@code docs/coordinator.proto} is
 * generated from them. A component without this annotation must be marked {@link NotStored}.
 *
 * <p>Old logs replay for ever: a number is never changed, and never used again in its record (see
 * {@link Reserved}). What was written before a field came has what {@link #absent} says.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE, ElementType.FIELD})
public @interface Field {
  /**
   * The number. A component that is a record can be written without a message of its own: with
   * several numbers, one for each of its components, where the last ones may count on from the last
   * number; or with none, then its components say theirs.
   */
  int[] value() default {};

  /**
   * The format level from which on the field is written. Fields inside it inherit the level. A
   * command whose event has such a field waits until the cluster has reached the level. A rule that
   * puts such a field into the state must check the cluster's level itself.
   */
  int level() default 1;

  /**
   * Whether the field may also be written below its {@link #level}. That is safe only if a replica
   * that skips the field still reaches the same state hash.
   */
  boolean ignorable() default false;

  /**
   * What a user is told needs the level, as the subject of "... needs format level 6". By default
   * it is the name in the code.
   */
  String feature() default "";

  /** The number that is not written, since its absence says it. */
  long absent() default 0;

  /** Whether a number takes all its bytes, as checksums should. */
  boolean fixed() default false;

  /** Whether a message is left out when it says nothing. */
  boolean sparse() default false;
}
