package io.cairn.trial;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The static fields of an operator's class and of those around it, as they were. */
final class Statics {
  private final Map<Field, String> before = new LinkedHashMap<>();

  private Statics() {}

  static Statics of(Class<?> code) {
    Statics statics = new Statics();
    for (Class<?> one = written(code); one != null; one = one.getEnclosingClass()) {
      for (Field field : one.getDeclaredFields()) {
        if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
          value(field).ifPresent(value -> statics.before.put(field, value));
        }
      }
    }
    return statics;
  }

  /** A lambda has a class of its own; somebody wrote it in another one. */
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

  /** The first whose value has another text now. */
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
      return Optional.empty(); // of a module that does not show it
    }
  }
}
