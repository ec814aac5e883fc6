package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.MessageForm;
import io.cairn.formats.json.JsonComponents;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.ValueType;
import io.cairn.formats.mapping.ValueTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values that a Kafka Connect connector returns to the job's Java records. It can also
 * read only selected components of such a record. A value that does not fit causes a {@link
 * BadRecordException}, which names the component but not the value. This class is not thread-safe.
 */
final class RowReader<T extends Record> {
  private final Class<T> type;
  private final MessageForm<T> form;
  private final RecordType record;

  /** The readers for the record type and for the record types nested in it. */
  private final Map<RecordType, JsonComponents> components = new HashMap<>();

  RowReader(Class<T> type, MessageForm<T> form) {
    this.type = type;
    this.form = form;
    this.record = ValueTypes.of(type);
  }

  Class<T> type() {
    return type;
  }

  /** Returns the names of all components. */
  List<String> names() {
    return record.names();
  }

  /**
   * Returns the name of the record component that matches one of the connector's fields, if there
   * is such a component.
   */
  Optional<String> componentOf(String field) {
    return componentsOf(record).componentOf(field);
  }

  private JsonComponents componentsOf(RecordType owner) {
    return components.computeIfAbsent(owner, JsonComponents::new);
  }

  T whole(@Nullable Schema schema, Object value) {
    try {
      return form.read(JsonText.of(schema, value));
    } catch (Exception e) { // MessageForm.read may throw any exception.
      throw unfit(e);
    }
  }

  /**
   * Returns the values of the wanted components, by component name. Throws a {@link
   * BadRecordException} if one of those values is null.
   */
  Map<String, Object> some(@Nullable Schema schema, Object value, List<String> wanted) {
    Map<String, Object> values;
    try {
      values = componentsOf(record).read(JsonText.of(schema, value), wanted);
    } catch (BrokenRecordException | RuntimeException e) {
      throw unfit(e);
    }
    for (String name : wanted) {
      if (!values.containsKey(name)) {
        throw new BadRecordException(
            "the value for %s.%s is NULL or missing; make the component an Optional"
                .formatted(type.getSimpleName(), name));
      }
    }
    return values;
  }

  /**
   * Returns an exception whose message names the component but quotes no value. The JSON reader's
   * message begins with the component's name and continues with the value, so only its first word
   * is used.
   */
  private BadRecordException unfit(Exception why) {
    String first = String.valueOf(why.getMessage()).replaceFirst("(?s)[ .\\[].*", "");
    String reason =
        componentOf(first)
            .map(name -> "its value for %s.%s does not fit".formatted(type.getSimpleName(), name))
            .orElse("it cannot be read as " + type.getSimpleName());
    return new BadRecordException(reason, why);
  }

  /**
   * Returns the components whose values are unavailable, including those with an unavailable value
   * in a nested record. Debezium sends a placeholder for a value that the database has not logged.
   */
  List<String> unavailable(Struct struct, UnavailableValues placeholders) {
    return unavailable(struct, record, placeholders);
  }

  private List<String> unavailable(
      Struct struct, RecordType owner, UnavailableValues placeholders) {
    List<String> found = new ArrayList<>(0);
    for (Field field : struct.schema().fields()) {
      Object value = struct.getWithoutDefault(field.name());
      if (!(value instanceof Struct) && !placeholders.isPlaceholder(value)) {
        continue;
      }
      String name = componentsOf(owner).componentOf(field.name()).orElse(null);
      if (name == null) {
        continue; // The job does not read this column.
      }
      if (!(value instanceof Struct inner)) {
        found.add(name);
      } else if (typeOf(owner, name) instanceof RecordType nested
          && !unavailable(inner, nested, placeholders).isEmpty()) {
        found.add(name);
      }
    }
    return found;
  }

  /** Returns the type of a component, or the type inside it if it is an {@code Optional}. */
  private static ValueType typeOf(RecordType owner, String name) {
    ValueType type = owner.components().get(owner.names().indexOf(name)).type();
    return type instanceof OptionalType optional ? optional.value() : type;
  }
}
