package io.cairn.agent.task;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Whether objects of a class can change, as far as the class alone can tell: no if in doubt. Any
 * thread.
 */
final class Immutability {
  private static final Set<Class<?>> KNOWN =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class);

  private static final int MAX_DEPTH = 5;

  /** Kept with the class, which is that of a job: it can be unloaded. */
  private static final ClassValue<Boolean> FOUND =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return find(type, 0);
        }
      };

  private Immutability() {}

  static boolean of(Class<?> type) {
    return FOUND.get(type);
  }

  /** Returns the class of a component, or that of its value if it is an {@code Optional}. */
  private static Class<?> heldBy(RecordComponent component) {
    return component.getType() == Optional.class
            && component.getGenericType() instanceof ParameterizedType optional
            && optional.getActualTypeArguments()[0] instanceof Class<?> value
        ? value
        : component.getType();
  }

  private static boolean find(Class<?> type, int depth) {
    if (type.isPrimitive() || type.isEnum() || KNOWN.contains(type)) {
      return true;
    }
    if (type.getPackageName().equals("java.time")) {
      return Modifier.isFinal(type.getModifiers()); // the others are clocks
    }
    if (!type.isRecord() || depth == MAX_DEPTH) { // it may contain itself
      return false;
    }
    for (RecordComponent component : type.getRecordComponents()) {
      if (!find(heldBy(component), depth + 1)) {
        return false;
      }
    }
    return true;
  }
}
