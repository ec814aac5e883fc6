/**
 * Parses and writes CSV without a library. Its parser follows the same rules as the search for the
 * start of a record in the middle of a file.
 *
 * <p>Begin reading at {@code CsvFile} for reading, and at {@code CsvOutput} for writing. {@code
 * CsvLayout} finds the separator and the header of a file.
 */
@Internal
@NullMarked
package io.cairn.formats.csv;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
