package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * The dead letter for a record that a connector has read and the job cannot use; see {@link
 * Connector#deadLetters}. It holds the record as it was before the transforms.
 *
 * @param position the record's topic and offset
 * @param key as JSON
 * @param value as JSON
 * @param error what is wrong; it may quote the record
 */
public record BadSourceRecord(
    String position, Optional<String> key, Optional<String> value, String error) {

  static BadSourceRecord of(SourceRecord record, String position, String error) {
    return new BadSourceRecord(
        position,
        text(record.keySchema(), record.key()),
        text(record.valueSchema(), record.value()),
        error);
  }

  private static Optional<String> text(@Nullable Schema schema, @Nullable Object value) {
    if (value == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(new String(JsonText.of(schema, value), UTF_8));
    } catch (RuntimeException e) { // this may be the very reason why the record is bad
      return Optional.of(value.toString());
    }
  }
}
