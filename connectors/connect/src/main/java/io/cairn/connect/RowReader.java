package io.cairn.connect;

import io.cairn.api.BadRecordException;
import io.cairn.api.files.BrokenRecordException;
import io.cairn.formats.JsonComponents;
import io.cairn.formats.MessageForm;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;

/**
 * Reads a connector's values as Java records, or as some of their components. What does not fit is
 * a {@link BadRecordException} that names the component and not its value. Of one thread.
 */
final class RowReader<T extends Record> {
  private final Class<T> type;
  private final MessageForm<T> form;
  private final List<String> names;

  /** Of the record class and of those within it. */
  private final Map<Class<?>, JsonComponents> components = new HashMap<>();

  RowReader(Class<T> type, MessageForm<T> form) {
    this.type = type;
    this.form = form;
    this.names = Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  Class<T> type() {
    return type;
  }

  /** The names of all components. */
  List<String> names() {
    return names;
  }

  /** The component that a field is read into, if there is one. */
  Optional<String> componentOf(String field) {
    return componentsOf(type).componentOf(field);
  }

  private JsonComponents componentsOf(Class<?> record) {
    return components.computeIfAbsent(record, r -> new JsonComponents(r.asSubclass(Record.class)));
  }

  T whole(@Nullable Schema schema, Object value) {
    try {
      return form.read(JsonText.of(schema, value));
    } catch (Exception e) { // a form may throw anything
      throw unfit(e);
    }
  }

  /** The values of these components. None of them is null. */
  Map<String, Object> some(@Nullable Schema schema, Object value, List<String> wanted) {
    Map<String, Object> values;
    try {
      values = componentsOf(type).read(JsonText.of(schema, value), wanted);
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

  /** The formats begin a message with the name of the component, and go on with its value. */
  private BadRecordException unfit(Exception why) {
    String first = String.valueOf(why.getMessage()).replaceFirst("(?s)[ .\\[].*", "");
    String reason =
        componentOf(first)
            .map(name -> "its value for %s.%s does not fit".formatted(type.getSimpleName(), name))
            .orElse("it cannot be read as " + type.getSimpleName());
    return new BadRecordException(reason, why);
  }

  /** The components that would get a placeholder in place of their value, at any depth. */
  List<String> unavailable(Struct struct, UnavailableValues placeholders) {
    return unavailable(struct, type, placeholders);
  }

  private List<String> unavailable(Struct struct, Class<?> record, UnavailableValues placeholders) {
    List<String> found = new ArrayList<>(0);
    for (Field field : struct.schema().fields()) {
      Object value = struct.getWithoutDefault(field.name());
      if (!(value instanceof Struct) && !placeholders.isPlaceholder(value)) {
        continue;
      }
      String name = componentsOf(record).componentOf(field.name()).orElse(null);
      if (name == null) {
        continue; // the job does not read this column
      }
      if (!(value instanceof Struct inner)) {
        found.add(name);
      } else if (typeOf(record, name) instanceof Class<?> nested
          && nested.isRecord()
          && !unavailable(inner, nested, placeholders).isEmpty()) {
        found.add(name);
      }
    }
    return found;
  }

  /** The type of a component, or that within it if it is an Optional. */
  private static Type typeOf(Class<?> record, String name) {
    Type type =
        Arrays.stream(record.getRecordComponents())
            .filter(component -> component.getName().equals(name))
            .findFirst()
            .orElseThrow()
            .getGenericType();
    return type instanceof ParameterizedType optional && optional.getRawType() == Optional.class
        ? optional.getActualTypeArguments()[0]
        : type;
  }
}
