package io.cairn.trial;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the fields that make up the value of an object, for {@link ValueComparison}. */
final class ComparedFields {
  /** A protobuf message caches much in its fields, and its {@code equals} method is complete. */
  private static final String PROTOBUF = "com.google.protobuf";

  private static final ClassValue<Optional<List<Field>>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Optional<List<Field>> computeValue(Class<?> type) {
          return find(type);
        }
      };

  private ComparedFields() {}

  /**
   * Returns the fields that are neither static nor transient, ready to be read. Returns nothing for
   * a class that can be compared only as a whole, such as an enum or a class of the JDK.
   */
  static Optional<List<Field>> of(Class<?> type) {
    return FIELDS.get(type);
  }

  private static Optional<List<Field>> find(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> of = type; of != null && of != Object.class; of = of.getSuperclass()) {
      boolean ofJdk = of.getName().startsWith("java.") && (of == type || of == Enum.class);
      if (ofJdk || of.isHidden() || of.getName().contains(PROTOBUF)) {
        return Optional.empty();
      }
      for (Field field : of.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        if (Modifier.isStatic(modifiers)
            || Modifier.isTransient(modifiers)
            || field.isSynthetic()) {
          continue;
        }
        if (!field.trySetAccessible()) {
          return Optional.empty();
        }
        fields.add(field);
      }
    }
    return Optional.of(fields);
  }

  /** Returns whether a class defines equality by itself. */
  static boolean hasEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      return false;
    }
  }
}
