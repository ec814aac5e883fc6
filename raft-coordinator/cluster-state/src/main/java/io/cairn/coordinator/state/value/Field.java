package io.cairn.coordinator.state.value;

import io.cairn.coordinator.protocol.value.Coded;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a component of a Java record its protobuf field number. The component is stored under that
 * number in the Raft log, in Raft snapshots and in the metadata files of checkpoints. The records
 * are thus the schema, and {@code docs/coordinator.proto} is generated from them. A component
 * without this annotation must be marked {@link NotStored}.
 *
 * <p>On a record type, the annotation gives the type's field number in a {@code oneof}. There are
 * three such groups of types: the events in the log, their outcomes, and the entries of a Raft
 * snapshot. On a constant of a {@link Coded} enum, the annotation sets only {@link #level} and
 * {@link #feature}.
 *
 * <p>Old logs must stay readable. So a number is never changed, and never reused in its record (see
 * {@link Reserved}). In data that was written before a field existed, the field has the value
 * {@link #absent}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE, ElementType.FIELD})
public @interface Field {
  /**
   * The field number. A component that is itself a record can be flattened into the outer message
   * in two ways. If several numbers are given, they are assigned to the inner record's components
   * in order, and any remaining components are numbered consecutively after the last number. If no
   * number is given, the inner record's components declare their own numbers.
   */
  int[] value() default {};

  /**
   * The format level from which the field is written. The format level is the version of the stored
   * formats that the whole cluster has agreed to use. Nested fields inherit the level.
   *
   * <p>If a user's command produces an event with such a field, the command waits until the cluster
   * has reached the level. There is no such automatic check for the replicated state. Code that
   * puts such a field into the state must check the cluster's level itself.
   */
  int level() default 1;

  /**
   * Whether the field may be written even before the cluster has reached the field's {@link
   * #level}. That is safe only if a replica that skips the field still reaches the same state hash.
   */
  boolean ignorable() default false;

  /**
   * The name of the feature in the error message "... needs format level 6". By default it is the
   * Java name of the annotated element.
   */
  String feature() default "";

  /**
   * The field's default value. This value is not written, and a missing field is read as this
   * value.
   */
  long absent() default 0;

  /** Whether a number is written with a fixed width, which suits checksums. */
  boolean fixed() default false;

  /** Whether a nested message is left out when it is empty. */
  boolean sparse() default false;
}
