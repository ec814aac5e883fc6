/**
 * Reads and writes Avro files and messages with the Avro library's encoders and decoders.
 *
 * <p>Begin reading at {@code AvroInput}, which decodes data of any schema into a record's raw
 * values, and at {@code AvroOutput}, which derives a schema from a record class.
 */
@Internal
@NullMarked
package io.cairn.formats.avro;

import io.cairn.api.Internal;
import org.jspecify.annotations.NullMarked;
