package io.cairn.coordinator.codec;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Uses reflection to create Java records and to read their components. */
public final class Reflected {
  private Reflected() {}

  /** Returns a function that reads this component from a record. */
  static Function<Object, Object> getter(RecordComponent component) {
    MethodHandle handle =
        found(component.getDeclaringRecord(), lookup -> lookup.unreflect(component.getAccessor()))
            .asType(MethodType.genericMethodType(1));
    return record -> {
      try {
        return (Object) handle.invokeExact(record);
      } catch (Throwable e) {
        throw unchecked(e);
      }
    };
  }

  /** Returns the record's canonical constructor, adapted to take its arguments in one array. */
  public static MethodHandle constructor(Class<?> type) {
    Class<?>[] types =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    return found(type, lookup -> lookup.unreflectConstructor(type.getDeclaredConstructor(types)))
        .asType(MethodType.genericMethodType(types.length))
        .asSpreader(Object[].class, types.length);
  }

  /**
   * Creates a record.
   *
   * @throws IllegalArgumentException when its constructor refuses a value
   */
  public static Object make(MethodHandle constructor, @Nullable Object... values) {
    try {
      return (Object) constructor.invokeExact(values);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  /** Returns the default value of a type: null, 0 or false. */
  static @Nullable Object nothing(Class<?> type) {
    if (!type.isPrimitive()) {
      return null;
    }
    return type == boolean.class ? (Object) false : type == int.class ? (Object) 0 : (Object) 0L;
  }

  private interface Search {
    MethodHandle in(MethodHandles.Lookup lookup) throws ReflectiveOperationException;
  }

  private static MethodHandle found(Class<?> type, Search search) {
    try {
      return search.in(MethodHandles.privateLookupIn(type, MethodHandles.lookup()));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " cannot be accessed by reflection", e);
    }
  }

  private static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException expected
        ? expected
        : new IllegalStateException("a record's constructor or accessor threw", thrown);
  }
}
