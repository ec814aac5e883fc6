package io.cairn.trial;

import io.cairn.api.BroadcastOperator;
import io.cairn.api.KeyedOperator;
import io.cairn.api.Operator;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Notices which fields of an operator change while it processes records. No checkpoint holds such a
 * field. That alone is no mistake, because the field may be a cache, or part of {@code snapshot()}.
 */
final class OperatorFields {
  private static final int MOST_NAMED = 3;

  /** The types of data. Other fields, such as states and clients, are not watched. */
  private static final List<Class<?>> DATA =
      List.of(
          Number.class,
          Boolean.class,
          Character.class,
          CharSequence.class,
          Enum.class,
          Record.class,
          Temporal.class,
          Optional.class,
          Collection.class,
          Map.class,
          AtomicBoolean.class,
          AtomicReference.class);

  private final Object operator;
  private final Map<String, String> opened = new TreeMap<>();
  private final Set<String> changed = new LinkedHashSet<>();

  /** Remembers the fields of an operator that has just been opened. */
  OperatorFields(Object operator) {
    this.operator = operator;
    collect(operator, opened);
  }

  /** Compares the fields with their first values. */
  void compare() {
    Map<String, String> now = new TreeMap<>();
    collect(operator, now);
    now.forEach(
        (name, value) -> {
          if (!value.equals(opened.get(name))) {
            changed.add(name);
          }
        });
  }

  /** Names the fields that have changed, as in "the field Batcher.batch". */
  Optional<String> changed() {
    String names = String.join(", ", changed.stream().limit(MOST_NAMED).toList());
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of((changed.size() == 1 ? "the field " : "the fields ") + names);
  }

  private static void collect(Object code, Map<String, String> into) {
    // The fields of a lambda have no names that the job's author would know.
    for (Class<?> type = code.getClass();
        type != null && !type.getModule().isNamed() && !type.isHidden();
        type = type.getSuperclass()) {
      boolean isBuiltIn = type.getPackage().equals(Operator.class.getPackage());
      for (Field field : type.getDeclaredFields()) {
        Object value = valueOf(field, code);
        if (isBuiltIn && isOperator(value) && value != null) {
          collect(value, into); // An operator with two inputs is wrapped in an adapter.
        } else if (!isBuiltIn && value != null && isData(value)) {
          String owner = type.isAnonymousClass() ? "" : type.getSimpleName() + ".";
          into.put(owner + field.getName(), Arrays.deepToString(new Object[] {value}));
        }
      }
    }
  }

  private static boolean isOperator(@Nullable Object value) {
    return value instanceof Operator<?, ?>
        || value instanceof KeyedOperator<?, ?, ?>
        || value instanceof BroadcastOperator<?, ?, ?>;
  }

  private static boolean isData(Object value) {
    return value.getClass().isArray() || DATA.stream().anyMatch(type -> type.isInstance(value));
  }

  private static @Nullable Object valueOf(Field field, Object owner) {
    if (Modifier.isStatic(field.getModifiers()) || field.isSynthetic()) {
      return null;
    }
    try {
      return field.trySetAccessible() ? field.get(owner) : null;
    } catch (IllegalAccessException e) {
      return null;
    }
  }
}
