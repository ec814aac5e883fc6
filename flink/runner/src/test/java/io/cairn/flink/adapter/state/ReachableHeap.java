package io.cairn.flink.adapter.state;

import java.lang.ref.Reference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adds up the objects that a backend keeps from the garbage collector, as HotSpot lays them out in
 * a heap below 32 GB. The task's store is left out, because its caches have a budget of their own.
 */
final class ReachableHeap {
  private static final int HEADER_BYTES = 12;
  private static final int REFERENCE_BYTES = 4;

  private static final Map<Class<?>, Integer> PRIMITIVE_BYTES =
      Map.of(
          boolean.class, 1,
          byte.class, 1,
          char.class, 2,
          short.class, 2,
          int.class, 4,
          float.class, 4,
          long.class, 8,
          double.class, 8);

  private record Layout(long bytes, List<Link> references) {}

  private interface Link {
    Object in(Object owner) throws ReflectiveOperationException;
  }

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          return layoutOf(type);
        }
      };

  private ReachableHeap() {}

  static long bytes(Object... roots) throws ReflectiveOperationException {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(1 << 15));
    Deque<Object> waiting = new ArrayDeque<>(List.of(roots));
    long bytes = 0;
    while (!waiting.isEmpty()) {
      Object object = waiting.pop();
      if (!seen.add(object)) {
        continue;
      }
      Layout layout = LAYOUTS.get(object.getClass());
      boolean isArray = object.getClass().isArray();
      long own = isArray ? HEADER_BYTES + 4 + Array.getLength(object) * layout.bytes : layout.bytes;
      bytes += (own + 7) & -8;
      for (Link reference : layout.references) {
        push(waiting, reference.in(object));
      }
      if (object instanceof Object[] elements) {
        for (Object element : elements) {
          push(waiting, element);
        }
      }
    }
    return bytes;
  }

  private static void push(Deque<Object> waiting, Object object) {
    if (object != null) {
      waiting.push(object);
    }
  }

  /** Returns the size of an instance, or of an array's element. */
  private static Layout layoutOf(Class<?> type) {
    List<Link> references = new ArrayList<>();
    if (type.isArray()) {
      return new Layout(bytesOf(type.getComponentType()), references);
    }
    if (isOutside(type)) {
      return new Layout(0, references);
    }
    long bytes = HEADER_BYTES;
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      for (Field field : each.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          bytes += bytesOf(field.getType());
          if (!field.getType().isPrimitive()) {
            references.add(field.trySetAccessible() ? field::get : closed(field));
          }
        }
      }
    }
    return new Layout(bytes, references);
  }

  /** Reads a field of the JDK, such as the array of a list, whatever the JVM's options open. */
  private static Link closed(Field field) {
    try {
      Class<?> type = Class.forName("sun.misc.Unsafe");
      Field instance = type.getDeclaredField("theUnsafe");
      instance.setAccessible(true);
      Object unsafe = instance.get(null);
      Object offset = type.getMethod("objectFieldOffset", Field.class).invoke(unsafe, field);
      Method read = type.getMethod("getObject", Object.class, long.class);
      return owner -> read.invoke(unsafe, owner, offset);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }

  private static int bytesOf(Class<?> type) {
    return PRIMITIVE_BYTES.getOrDefault(type, REFERENCE_BYTES);
  }

  private static boolean isOutside(Class<?> type) {
    return type.getName().startsWith("io.cairn.storage.")
        || type == Stores.class
        || type == Class.class
        || (type.getModule().isNamed() && (type.isHidden() || type.isRecord()))
        || Reference.class.isAssignableFrom(type)
        || ClassLoader.class.isAssignableFrom(type)
        || Thread.class.isAssignableFrom(type);
  }
}
