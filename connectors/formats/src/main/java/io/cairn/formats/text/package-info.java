/**
 * Splits text files into records, for CSV and JSON Lines. It knows nothing about record classes.
 *
 * <p>Begin reading at {@code TextRecords}. {@code TextEncoding} detects how a file is encoded, and
 * {@code RecordStart} finds where a task begins when several tasks share one file.
 */
@Internal
@NullMarked
package io.cairn.formats.text;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
