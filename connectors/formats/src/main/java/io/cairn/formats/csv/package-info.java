/**
 * Parses and writes CSV without a library. When several tasks share a file, each searches for the
 * start of a record in the middle of that file. The parser uses the same state machine as this
 * search, so the two always agree on where records begin.
 *
 * <p>Begin reading at {@code CsvFile} for input, and at {@code CsvOutput} for output. {@code
 * CsvLayout} finds the separator and the header of a file.
 */
@Internal
@NullMarked
package io.cairn.formats.csv;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
