package io.cairn.formats;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes readers treat a missing or null value as a broken record. Without this annotation, such a
 * value is read as null, unless its component is a primitive.
 *
 * <pre>
 * &#64;Required record Order(String id, BigDecimal amount, Optional&lt;String&gt; note) {}
 * record Visit(&#64;Required String page, String referrer) {}
 * </pre>
 *
 * <p>On a record class, the annotation applies to every component that is not an {@code Optional}.
 * On a component, it applies to that component only. It does not apply to the elements of a list or
 * a map, and a nested record class needs an annotation of its own. An empty string is a value.
 *
 * <p>All file formats, all message forms of records and the sources of Kafka Connect respect the
 * annotation. It has no effect on writing.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Required {}
