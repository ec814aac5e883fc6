/**
 * Parses and writes CSV without a library. The parser shares its state machine with the search that
 * finds the start of a record in the middle of a file, so the two always agree.
 *
 * <p>Begin reading at {@code CsvFile} for input, and at {@code CsvOutput} for output. {@code
 * CsvLayout} finds the separator and the header of a file.
 */
@Internal
@NullMarked
package io.cairn.formats.csv;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
