package io.cairn.api;

import io.cairn.encoding.typed.RecordComponents;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change of one row of a table, as change data capture (CDC) reports it: an upsert or a delete. A
 * row is represented by a Java record, with one record <em>component</em> for each column. This
 * class is immutable.
 *
 * <p>A database does not always log the whole row. A delete may carry only the key, and an update
 * may leave out large values that have not changed. Such a change is not {@linkplain #isComplete
 * complete}, and has no {@link #row}. Only the components whose values are {@linkplain #has known}
 * can be read. No default values are filled in for the other components.
 *
 * <pre>{@code
 * changes
 *     .filter(change -> !change.isDelete() && change.isComplete())
 *     .map(Change::row, Customer.class)
 * }</pre>
 *
 * @param <T> the Java record class that represents a row
 */
public final class Change<T extends Record> {
  private final Kind kind;
  private final Class<T> type;

  /** The row, or null if the change is not complete. */
  private final @Nullable T row;

  /** The known components of a change that is not complete, in the order of their declaration. */
  private final Map<String, Object> partial;

  /** What has happened to the row. */
  public enum Kind {
    /** The row was inserted or updated. Components that are not known keep their values. */
    UPSERT,
    /** The row was deleted. */
    DELETE
  }

  private Change(Kind kind, Class<T> type, @Nullable T row, Map<String, Object> partial) {
    this.kind = kind;
    this.type = type;
    this.row = row;
    this.partial = partial;
  }

  /** Returns a change that inserts a row, or updates it to these values. */
  public static <T extends Record> Change<T> upsert(T row) {
    return complete(Kind.UPSERT, row);
  }

  /**
   * Returns a change that updates some components of a row, and leaves the others unchanged.
   *
   * @param known maps component names to their new values. Each value must have the declared type
   *     of its component.
   * @throws IllegalArgumentException if a name or a value does not fit the class
   */
  public static <T extends Record> Change<T> upsert(Class<T> type, Map<String, ?> known) {
    return of(Kind.UPSERT, type, known);
  }

  /** Returns a change that deletes this row. */
  public static <T extends Record> Change<T> delete(T row) {
    return complete(Kind.DELETE, row);
  }

  /**
   * Returns a change that deletes the row with this key.
   *
   * @param key maps the names of the key's components to their values. Each value must have the
   *     declared type of its component.
   * @throws IllegalArgumentException if a name or a value does not fit the class
   */
  public static <T extends Record> Change<T> delete(Class<T> type, Map<String, ?> key) {
    return of(Kind.DELETE, type, key);
  }

  /**
   * Returns the serializer of changes for any class that {@link Serializers#records} supports. The
   * class may evolve as described there. Making a serializer is slow, so make it once.
   */
  public static <T extends Record> Serializer<Change<T>> serializer(Class<T> type) {
    return new ChangeSerializer<>(type);
  }

  @SuppressWarnings("unchecked") // Record classes are final.
  static <T extends Record> Change<T> complete(Kind kind, T row) {
    return new Change<>(kind, (Class<T>) row.getClass(), row, Map.of());
  }

  static <T extends Record> Change<T> of(Kind kind, Class<T> type, Map<String, ?> known) {
    RecordComponents components = RecordComponents.of(type);
    known.forEach(
        (name, value) -> {
          Class<?> expected = components.boxedType(components.indexOf(name));
          if (!expected.isInstance(value)) {
            throw new IllegalArgumentException(
                "the value given for %s.%s is not of type %s"
                    .formatted(type.getSimpleName(), name, expected.getSimpleName()));
          }
        });
    Map<String, Object> ordered = new LinkedHashMap<>();
    for (String name : components.names()) {
      Object value = known.get(name);
      if (value != null) {
        ordered.put(name, value);
      }
    }
    return ordered.size() == components.names().size()
        ? complete(kind, type.cast(components.build(ordered.values().toArray())))
        : new Change<>(kind, type, null, Collections.unmodifiableMap(ordered));
  }

  public Kind kind() {
    return kind;
  }

  public boolean isDelete() {
    return kind == Kind.DELETE;
  }

  /** Returns whether all components are known, so that {@link #row} may be called. */
  public boolean isComplete() {
    return row != null;
  }

  /**
   * Returns the row after an upsert, or the row before a delete.
   *
   * @throws IllegalStateException if the change is not complete
   */
  public T row() {
    if (row == null) {
      throw new IllegalStateException(lacks(String.join(", ", unknown())));
    }
    return row;
  }

  /** Returns whether the value of a component is known. */
  public boolean has(String component) {
    int unused = RecordComponents.of(type).indexOf(component);
    return row != null || partial.containsKey(component);
  }

  /**
   * Returns the value of a component. A primitive is boxed, and an optional component is returned
   * as an {@code Optional}.
   *
   * @throws IllegalArgumentException if the class has no such component
   * @throws IllegalStateException if the value is not known
   */
  public Object get(String component) {
    RecordComponents components = RecordComponents.of(type);
    int index = components.indexOf(component);
    if (row != null) {
      return components.get(row, index);
    }
    Object value = partial.get(component);
    if (value == null) {
      throw new IllegalStateException(lacks(component));
    }
    return value;
  }

  /**
   * Returns the names of the components whose values are not known, in the order of their
   * declaration.
   */
  public List<String> unknown() {
    return row != null
        ? List.of()
        : RecordComponents.of(type).names().stream().filter(n -> !partial.containsKey(n)).toList();
  }

  /**
   * Returns the row of this change, taking the unknown components from an older version of the row.
   */
  public T completedFrom(T older) {
    if (row != null) {
      return row;
    }
    RecordComponents components = RecordComponents.of(type);
    Object[] values = new Object[components.names().size()];
    for (int i = 0; i < values.length; i++) {
      Object value = partial.get(components.names().get(i));
      values[i] = value == null ? components.get(older, i) : value;
    }
    return type.cast(components.build(values));
  }

  Map<String, Object> partial() {
    return partial;
  }

  private String lacks(String components) {
    return ("this %s of %s has no value for %s; check isComplete() or has() first, or have the"
            + " database log whole rows (in PostgreSQL: REPLICA IDENTITY FULL)")
        .formatted(isDelete() ? "delete" : "upsert", type.getSimpleName(), components);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Change<?> change
        && kind == change.kind
        && type == change.type
        && Objects.equals(row, change.row)
        && partial.equals(change.partial);
  }

  @Override
  public int hashCode() {
    return Objects.hash(isDelete(), row, partial);
  }

  @Override
  public String toString() {
    return kind + " " + (row == null ? type.getSimpleName() + partial : row);
  }
}
