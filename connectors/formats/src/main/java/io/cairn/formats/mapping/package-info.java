/**
 * Converts between Java records and the raw values that file formats read and write. This package
 * depends on no particular format and on no library.
 *
 * <p>Begin reading at {@code ValueType}, which describes the type of a record component. {@code
 * ValueTypes} finds the types of a record class by reflection. {@code RecordMapping} adds the job's
 * settings, {@code ColumnNames} matches columns to components, and {@code SpellingRules} parses and
 * formats values as text.
 *
 * <p>The connectors {@code cairn-jdbc} and {@code cairn-connect} also use {@code ValueTypes} and
 * the types that it returns. Those connectors are packaged in a job's jar, while the agent provides
 * this package. An old connector may therefore run against a newer version of this package. So
 * later releases must keep the declarations that those connectors call.
 */
@Internal
@NullMarked
package io.cairn.formats.mapping;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
