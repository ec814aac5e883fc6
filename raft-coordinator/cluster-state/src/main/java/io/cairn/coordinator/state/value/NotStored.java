package io.cairn.coordinator.state.value;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component of a Java record that is deliberately left out when the record is encoded as a
 * protobuf message. The decoder sets the component to null, 0 or false, and the caller of the
 * decoder must fill in the real value. The codec refuses a component that has neither this
 * annotation nor {@link Field}, so that nothing is lost by oversight.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface NotStored {
  /** Where the value comes from after reading. The generated schema shows this text. */
  String value();
}
