package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;

/**
 * A record that a Kafka Connect connector has read but the job cannot use. Objects of this class
 * are sent to the side output that is given to {@link Connector#deadLetters}. They show the record
 * as it was before the connector's transforms were applied.
 *
 * @param position the record's topic and offset
 * @param key the record's key as JSON, if it has one
 * @param value the record's value as JSON, if it has one
 * @param error what is wrong with the record; this text may quote the record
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
      // The record may be bad precisely because it cannot be written as JSON.
    } catch (RuntimeException e) {
      return Optional.of(value.toString());
    }
  }
}
