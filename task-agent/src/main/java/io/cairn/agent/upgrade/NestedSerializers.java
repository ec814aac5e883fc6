package io.cairn.agent.upgrade;

import io.cairn.api.DescribedSerializer;
import io.cairn.api.Serializer;
import io.cairn.encoding.typed.DeclaredType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the serializers that other objects hold in their fields. A window or a state with a TTL
 * wraps the serializer of a job in one of its own, and a serializer has no method that returns its
 * parts.
 */
final class NestedSerializers {
  /** A wrapper takes about three steps: to its function, to a list, and to the part. */
  private static final int MAX_DEPTH = 12;

  /** Ends the search in an object that refers to a large structure. */
  private static final int MAX_OBJECTS = 10_000;

  private final Map<String, Serializer<?>> found = new TreeMap<>();
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Returns the serializers that were found, by their schemas. */
  Map<String, Serializer<?>> bySchema() {
    return found;
  }

  void search(Object root) {
    search(root, 0);
  }

  private void search(@Nullable Object object, int depth) {
    if (object == null || depth > MAX_DEPTH || seen.size() > MAX_OBJECTS || !seen.add(object)) {
      return;
    }
    if (object instanceof Serializer<?> serializer) {
      found.merge(serializer.schema(), serializer, (a, b) -> functions(b) > functions(a) ? b : a);
    }
    if (object instanceof DeclaredType) {
      return; // It describes a serializer, and may be large.
    }
    if (object instanceof Object[] array) {
      Arrays.stream(array).forEach(element -> search(element, depth + 1));
    } else if (object instanceof Collection<?> elements) {
      elements.forEach(element -> search(element, depth + 1));
    }
    // The classes of the JDK are in named modules, whose fields are closed.
    for (Class<?> type = object.getClass();
        type != null && !type.getModule().isNamed();
        type = type.getSuperclass()) {
      searchFields(object, type, depth);
    }
  }

  /** Of two serializers with one schema, the one that reads more earlier schemas is kept. */
  private static int functions(Serializer<?> serializer) {
    return DescribedSerializer.typeOf(serializer).all().stream()
        .mapToInt(type -> type.migrations().size())
        .sum();
  }

  private void searchFields(Object object, Class<?> type, int depth) {
    try {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !field.getType().isPrimitive()
            && field.trySetAccessible()) {
          search(field.get(object), depth + 1);
        }
      }
    } catch (IllegalAccessException | LinkageError unreadable) {
      // A serializer that is not found only means that its values are shown as bytes.
    }
  }
}
