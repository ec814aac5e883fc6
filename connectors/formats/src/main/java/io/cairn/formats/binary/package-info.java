/**
 * Code that the binary formats Avro and Parquet share: a seekable stream over a file, and the
 * explanation of why a file cannot be opened. This package depends on neither the Avro nor the
 * Parquet library.
 */
@Internal
@NullMarked
package io.cairn.formats.binary;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
