package io.cairn.formats;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that a component of a Java record must have a value. If the value is missing or null in
 * the input, the record is reported as broken. Without this annotation, the component is set to
 * null, unless it is a primitive.
 *
 * <pre>
 * &#64;Required record Order(String id, BigDecimal amount, Optional&lt;String&gt; note) {}
 * record Visit(&#64;Required String page, String referrer) {}
 * </pre>
 *
 * <p>On a record class, the annotation applies to every component that is not an {@code Optional}.
 * On a component, it applies to that component only. It does not apply to the elements of a list or
 * a map, and a nested record class needs an annotation of its own. An empty string counts as a
 * value.
 *
 * <p>The annotation is respected wherever Cairn reads Java records from files, from messages or
 * from Kafka Connect sources. It has no effect on writing.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Required {}
