package io.cairn.trial;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the values of static fields, in order to find out later whether the job's code has
 * changed any of them. It covers the fields of the given classes and of their enclosing classes.
 */
final class StaticFields {
  private final Map<Field, String> before = new LinkedHashMap<>();

  private StaticFields() {}

  static StaticFields of(Class<?>... classes) {
    StaticFields statics = new StaticFields();
    for (Class<?> code : classes) {
      for (Class<?> one = written(code); one != null; one = one.getEnclosingClass()) {
        statics.remember(one);
      }
    }
    return statics;
  }

  private void remember(Class<?> type) {
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
        value(field).ifPresent(value -> before.put(field, value));
      }
    }
  }

  /**
   * Returns the class whose source text contains the code. For a lambda, that is the class that
   * declares the lambda.
   */
  private static Class<?> written(Class<?> code) {
    int lambda = code.getName().indexOf("$$Lambda");
    if (lambda < 0) {
      return code;
    }
    try {
      return Class.forName(code.getName().substring(0, lambda), false, code.getClassLoader());
    } catch (ClassNotFoundException e) {
      return code;
    }
  }

  /** Names the first field whose value has a different {@code toString} now, if there is one. */
  Optional<String> changed() {
    return before.entrySet().stream()
        .filter(one -> !value(one.getKey()).equals(Optional.of(one.getValue())))
        .map(one -> one.getKey())
        .map(
            field ->
                "the static field "
                    + field.getDeclaringClass().getSimpleName()
                    + "."
                    + field.getName())
        .findFirst();
  }

  private static Optional<String> value(Field field) {
    try {
      field.setAccessible(true);
      return Optional.of(String.valueOf(field.get(null)));
    } catch (ReflectiveOperationException | RuntimeException e) {
      return Optional.empty(); // the field's module does not allow access
    }
  }
}
