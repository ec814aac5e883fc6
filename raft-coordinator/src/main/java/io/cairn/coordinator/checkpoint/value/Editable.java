package io.cairn.coordinator.checkpoint.value;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Generates a builder class named {@code ...Edit} for a record. The builder makes copies with some
 * values changed, so a new component has to be declared in only one place.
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
