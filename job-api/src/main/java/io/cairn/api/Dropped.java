package io.cairn.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Agrees that the stored values of a record's former components are lost. The rest of the state is
 * kept. Without this annotation or the option {@code --drop-component}, a version that lacks a
 * stored component is refused.
 *
 * <pre><code>
 * &#64;Dropped("nickname")
 * record Account(long balance) {}
 * </code></pre>
 *
 * <p>If a later version adds a component of that name again, it starts with its {@link Default}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Dropped {
  /** The names of the components that the record does not have any more. */
  String[] value();
}
