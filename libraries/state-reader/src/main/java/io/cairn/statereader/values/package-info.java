/**
 * Converts stored values to JSON and back, by their recorded schema and without the job's classes.
 *
 * <p>This package knows the byte formats of docs/internals/formats.md, but not where the bytes are
 * stored. Begin reading at {@link io.cairn.statereader.values.ValueCodec}.
 */
@NullMarked
package io.cairn.statereader.values;

import org.jspecify.annotations.NullMarked;
