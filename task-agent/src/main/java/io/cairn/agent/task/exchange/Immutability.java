package io.cairn.agent.task.exchange;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Determines by reflection whether the objects of a class are immutable, so that {@link
 * RecordCopier} need not copy them. In case of doubt, a class counts as mutable. This class is
 * thread-safe.
 */
public final class Immutability {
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

  /** Caches the results. A {@code ClassValue} does not keep a job's classes from being unloaded. */
  private static final ClassValue<Boolean> FOUND =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return find(type, 0);
        }
      };

  private Immutability() {}

  public static boolean of(Class<?> type) {
    return FOUND.get(type);
  }

  /**
   * Returns the declared class of a field of a Java record. If the field is an {@code Optional},
   * returns the class of the value inside it.
   */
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
      // The non-final classes, such as Clock, may have mutable subclasses.
      return Modifier.isFinal(type.getModifiers());
    }
    // The depth is limited because a Java record may contain its own type.
    if (!type.isRecord() || depth == MAX_DEPTH) {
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
