package io.cairn.formats.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import io.cairn.formats.mapping.MapType;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.SequenceType;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.UnfitValueException;
import io.cairn.formats.mapping.ValueType;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes Java records and their values as JSON. If Cairn does not know the type of a value, the
 * Jackson mapper that created the {@code JsonGenerator} writes that value. This class is not
 * thread-safe.
 */
public final class JsonOutput {
  private final SpellingRules spelling;

  /** The field names of each record type, encoded once and reused for every record. */
  private final Map<RecordType, SerializableString[]> names = new HashMap<>();

  /** Creates a writer that formats dates and times by the given rules. */
  public JsonOutput(SpellingRules spelling) {
    this.spelling = spelling;
  }

  /**
   * Returns the field names of a record type. The given names are used on the first call for that
   * type, and are ignored on later calls.
   */
  public SerializableString[] names(RecordType record, List<String> columnNames) {
    return names.computeIfAbsent(
        record,
        unused ->
            columnNames.stream().map(SerializedString::new).toArray(SerializableString[]::new));
  }

  private void record(Object record, RecordType type, JsonGenerator out) throws IOException {
    SerializableString[] columnNames = names(type, type.names());
    out.writeStartObject();
    for (int i = 0; i < columnNames.length; i++) {
      RecordType.Component component = type.components().get(i);
      out.writeFieldName(columnNames[i]);
      try {
        value(component.in(record), component.type(), out);
      } catch (UnfitValueException e) {
        throw e.in(component.name());
      }
    }
    out.writeEndObject();
  }

  public void value(@Nullable Object value, ValueType type, JsonGenerator out) throws IOException {
    if (value == null) {
      out.writeNull();
    } else if (type instanceof ScalarType scalar) {
      scalar(value, scalar, out);
    } else if (type instanceof RecordType record) {
      record(value, record, out);
    } else if (type instanceof OptionalType optional) {
      value(((Optional<?>) value).orElse(null), optional.value(), out);
    } else if (type instanceof SequenceType sequence) {
      Collection<?> elements = SequenceType.elements(value);
      out.writeStartArray();
      for (Object one : elements) {
        value(one, sequence.element(), out);
      }
      out.writeEndArray();
    } else if (type instanceof MapType map) {
      map((Map<?, ?>) value, map, out);
    } else {
      out.writePOJO(value);
    }
  }

  private void map(Map<?, ?> map, MapType type, JsonGenerator out) throws IOException {
    if (type.hasKeysOfText()) {
      out.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        out.writeFieldName(spelling.text(MapType.checkedKey(entry.getKey())));
        value(entry.getValue(), type.value(), out);
      }
      out.writeEndObject();
      return;
    }
    out.writeStartArray();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      out.writeStartObject();
      out.writeFieldName(MapType.KEY);
      value(MapType.checkedKey(entry.getKey()), type.key(), out);
      out.writeFieldName(MapType.VALUE);
      value(entry.getValue(), type.value(), out);
      out.writeEndObject();
    }
    out.writeEndArray();
  }

  private void scalar(Object value, ScalarType type, JsonGenerator out) throws IOException {
    switch (type.kind()) {
      case BOOLEAN -> out.writeBoolean((Boolean) value);
      case BYTE, SHORT, INT, LONG -> out.writeNumber(((Number) value).longValue());
      case FLOAT -> out.writeNumber((Float) value);
      case DOUBLE -> out.writeNumber((Double) value);
      case DECIMAL -> out.writeNumber((BigDecimal) value);
      case BIG_INTEGER -> out.writeNumber((BigInteger) value);
      case BYTES -> out.writeBinary((byte[]) value);
      default -> text(value, out);
    }
  }

  private void text(Object value, JsonGenerator out) throws IOException {
    if (value instanceof Duration duration) {
      BigDecimal nanos = BigDecimal.valueOf(duration.getNano(), 9);
      out.writeNumber(BigDecimal.valueOf(duration.getSeconds()).add(nanos));
    } else if (value instanceof LocalTime time && spelling.times().clock() == null) {
      out.writeString(DateTimeFormatter.ISO_LOCAL_TIME.format(time));
    } else if (value instanceof LocalDateTime time && spelling.times().dayTime() == null) {
      out.writeString(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time));
    } else {
      out.writeString(spelling.text(value));
    }
  }
}
