package io.cairn.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a new component of a record its value in the state that an earlier version of the job has
 * stored. A new {@code Optional} needs no default, and is empty.
 *
 * <pre>{@code
 * record Account(long balance, @Default("BASIC") Tier tier, @Default List<String> tags) {}
 * }</pre>
 *
 * <p>The default counts once, in the upgrade that adds the component. To compute the value from
 * other components, use {@link Serializer#migratedFrom}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Default {
  /**
   * The value as text, such as {@code 0.5}, {@code true}, the name of an enum's constant, or a time
   * in ISO 8601. Without a text, the value is zero, false or empty, and a nested record has the
   * defaults of its components.
   */
  String value() default "";
}
