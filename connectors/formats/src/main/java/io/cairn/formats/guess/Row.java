package io.cairn.formats.guess;

import io.cairn.formats.mapping.RecordMapping;
import io.cairn.formats.mapping.RecordType;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.ValueType;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A row of untyped values. It takes the place of a job's Java record class when a file is
 * previewed. This class is immutable.
 */
public record Row(List<@Nullable Object> values) {
  private static final MethodHandle OF;
  private static final MethodHandle NO_GETTER =
      MethodHandles.empty(MethodType.methodType(Object.class, Object.class));

  static {
    try {
      OF =
          MethodHandles.lookup()
              .findStatic(Row.class, "of", MethodType.methodType(Object.class, Object[].class));
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  static Object of(@Nullable Object[] values) {
    return new Row(Arrays.asList(values));
  }

  /** Returns the record type of rows with these columns. The type supports reading only. */
  static RecordType type(Map<String, ValueType> columns) {
    RecordType type = new RecordType(Row.class, OF);
    complete(type, columns);
    return type;
  }

  /**
   * Sets the columns of a type that already exists. Creating the type first allows it to be
   * recursive, because its columns can then refer to it.
   */
  static void complete(RecordType type, Map<String, ValueType> columns) {
    List<RecordType.Component> components = new ArrayList<>();
    columns.forEach(
        (name, value) ->
            components.add(new RecordType.Component(name, value, Object.class, false, NO_GETTER)));
    type.complete(components);
  }

  static RecordMapping<Row> mapping(RecordType type) {
    return RecordMapping.of(Row.class, type);
  }

  /** Returns each value as text, or null where a value is missing. */
  public List<@Nullable String> shown() {
    List<@Nullable String> texts = new ArrayList<>();
    for (Object value : values) {
      texts.add(value == null ? null : shown(value));
    }
    return texts;
  }

  private static String shown(@Nullable Object value) {
    if (value instanceof Row row) {
      return "{" + joined(row.values) + "}";
    }
    if (value instanceof Collection<?> list) {
      return "[" + joined(list) + "]";
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(one -> shown(one.getKey()) + ": " + shown(one.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return value instanceof byte[] bytes
        ? bytes.length + " bytes"
        : value == null ? "null" : SpellingRules.STANDARD.text(value);
  }

  private static String joined(Collection<?> values) {
    return values.stream().map(Row::shown).collect(Collectors.joining(", "));
  }
}
