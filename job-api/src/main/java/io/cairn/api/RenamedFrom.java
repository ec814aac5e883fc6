package io.cairn.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the name that a component of a record, or a constant of an enum, has in the state of an
 * earlier version of the job.
 *
 * <pre>{@code
 * record Account(@RenamedFrom("sum") long balance) {}
 *
 * enum Tier { BASIC, @RenamedFrom({"SILVER", "GOLD"}) PREMIUM }
 * }</pre>
 *
 * <p>Only the upgrade that renames needs the annotation. It does no harm afterwards, and lets the
 * job start from older savepoints.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface RenamedFrom {
  /** The former names. A constant takes the place of all stored constants that it names. */
  String[] value();
}
