package io.cairn.jdbc;

import io.cairn.api.Change;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes rows of records. Immutable.
 *
 * @param <T> the record type
 */
final class RowForm<T extends Record> {
  private final int writing;
  private final List<Method> components = new ArrayList<>();
  private final List<Method> keys = new ArrayList<>();

  /**
   * The form of the rows of one writing.
   *
   * @throws IllegalArgumentException if a component is of a type that no column has
   */
  RowForm(Class<T> type, Writing writing) {
    this.writing = writing.id();
    for (RecordComponent component : type.getRecordComponents()) {
      if (!RowBytes.canWrite(component.getGenericType())) {
        throw new IllegalArgumentException(
            "%s.%s: no column takes a %s; make text or a number of it"
                .formatted(
                    type.getSimpleName(),
                    component.getName(),
                    component.getGenericType().getTypeName()));
      }
      Method accessor = component.getAccessor();
      accessor.setAccessible(true); // the record may be private to the job
      components.add(accessor);
      if (writing.keys().contains(component.getName())) {
        keys.add(accessor);
      }
    }
  }

  static List<String> names(Class<? extends Record> type) {
    return Arrays.stream(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  Row row(T record) {
    return new Row(writing, values(record));
  }

  /** The values of a change, with null for those that it does not know, and then its shape. */
  Row changeRow(Change<T> change) {
    List<@Nullable Object> values;
    RowShape shape = change.isDelete() ? RowShape.DELETE : RowShape.UPSERT;
    if (change.isComplete()) {
      values = values(change.row());
    } else {
      values = new ArrayList<>(components.size() + 1);
      for (Method component : components) {
        boolean known = change.has(component.getName());
        values.add(known ? unwrapped(change.get(component.getName())) : null);
        shape = shape.followedBy(known);
      }
    }
    values.add(shape.code());
    return new Row(writing, values);
  }

  private static @Nullable Object unwrapped(@Nullable Object value) {
    return value instanceof Optional<?> optional ? optional.orElse(null) : value;
  }

  private List<@Nullable Object> values(T record) {
    List<@Nullable Object> values = new ArrayList<>(components.size() + 1);
    for (Method component : components) {
      values.add(value(component, record));
    }
    return values;
  }

  private static @Nullable Object value(Method component, Record record) {
    try {
      return unwrapped(component.invoke(record));
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException(component.getName() + " cannot be read", e);
    }
  }

  /** Hashes the key of a record. */
  int keyHash(T record) {
    int hash = 0;
    for (Method key : keys) {
      hash = 31 * hash + KeyHash.of(value(key, record));
    }
    return hash;
  }

  /** Hashes the key of a change as that of its row; an unknown component counts as null. */
  int keyHashOfChange(Change<T> change) {
    if (change.isComplete()) {
      return keyHash(change.row());
    }
    int hash = 0;
    for (Method key : keys) {
      String name = key.getName();
      hash = 31 * hash + KeyHash.of(change.has(name) ? unwrapped(change.get(name)) : null);
    }
    return hash;
  }
}
