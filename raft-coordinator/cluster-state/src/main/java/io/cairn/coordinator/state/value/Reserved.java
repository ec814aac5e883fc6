package io.cairn.coordinator.state.value;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Field numbers that a protobuf message must never use, because they were skipped or their fields
 * were removed. The annotation is placed on the Java record that defines the message, or on the
 * type that lists the alternatives of a {@code oneof}. The build fails if a {@link Field} has such
 * a number, or if a record's field numbers have a gap that is not listed here.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Reserved {
  /** Numbers and inclusive ranges in protobuf's syntax: {@code "19, 24 to 27"}. */
  String value();
}
