package io.cairn.jdbc;

import io.cairn.api.Change;
import io.cairn.formats.mapping.RecordType.Component;
import io.cairn.formats.mapping.ValueTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts a job's output to database rows, and hashes the keys of that output. The output consists
 * either of Java records or of {@link Change}s to such records. Each component of the record
 * becomes one value of the row. This class is immutable.
 *
 * @param <T> the record type
 */
final class RowForm<T extends Record> {
  private final int writing;
  private final List<Component> components;
  private final List<Component> keys;

  /**
   * Creates the conversion for the given way of writing.
   *
   * @throws IllegalArgumentException if a component has a type that no column can hold
   */
  RowForm(Class<T> type, Writing writing) {
    this.writing = writing.id();
    this.components = ValueTypes.of(type).components();
    for (Component component : components) {
      if (!RowBytes.canWrite(component.type())) {
        throw new IllegalArgumentException(
            "%s.%s: no column can hold a %s; convert it to text or to a number"
                .formatted(
                    type.getSimpleName(),
                    component.name(),
                    component.declaredType().getTypeName()));
      }
    }
    this.keys = components.stream().filter(one -> writing.keys().contains(one.name())).toList();
  }

  static List<String> names(Class<? extends Record> type) {
    return ValueTypes.of(type).names();
  }

  Row row(T record) {
    return new Row(writing, values(record));
  }

  /**
   * Returns the row for a change. The row has null for each value that the change does not contain.
   * An extra value at the end holds the row's {@link RowShape}.
   */
  Row changeRow(Change<T> change) {
    List<@Nullable Object> values;
    RowShape shape = change.isDelete() ? RowShape.DELETE : RowShape.UPSERT;
    if (change.isComplete()) {
      values = values(change.row());
    } else {
      values = new ArrayList<>(components.size() + 1);
      for (Component component : components) {
        boolean known = change.has(component.name());
        values.add(known ? columnValue(change.get(component.name())) : null);
        shape = shape.followedBy(known);
      }
    }
    values.add(shape.code());
    return new Row(writing, values);
  }

  /**
   * Unwraps an {@code Optional}, and replaces an enum constant by its name, because drivers do not
   * accept enums. {@link RowBytes} converts enums too, but the row of a dead letter may reach the
   * driver without being serialized.
   */
  private static @Nullable Object columnValue(@Nullable Object value) {
    Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    return present instanceof Enum<?> constant ? constant.name() : present;
  }

  private List<@Nullable Object> values(T record) {
    List<@Nullable Object> values = new ArrayList<>(components.size() + 1);
    for (Component component : components) {
      values.add(columnValue(component.in(record)));
    }
    return values;
  }

  /** Hashes the key of a record. */
  int keyHash(T record) {
    int hash = 0;
    for (Component key : keys) {
      hash = 31 * hash + KeyHash.of(columnValue(key.in(record)));
    }
    return hash;
  }

  /**
   * Hashes the key of a change in the same way as the key of a record. A key component that the
   * change does not contain counts as null.
   */
  int keyHashOfChange(Change<T> change) {
    if (change.isComplete()) {
      return keyHash(change.row());
    }
    int hash = 0;
    for (Component key : keys) {
      String name = key.name();
      hash = 31 * hash + KeyHash.of(change.has(name) ? columnValue(change.get(name)) : null);
    }
    return hash;
  }
}
