package io.cairn.coordinator.state.value;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Generates a builder class named {@code ...Edit} for a Java record. The builder makes copies with
 * some values changed. Code that uses it need not list all of the record's components, so it does
 * not change when a component is added.
 */
@RecordBuilder.Template(
    options =
        @RecordBuilder.Options(
            suffix = "Edit",
            copyMethodName = "of",
            buildMethodName = "done",
            enableWither = true,
            enableGetters = false,
            addStaticBuilder = false,
            inheritComponentAnnotations = false))
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface Editable {}
