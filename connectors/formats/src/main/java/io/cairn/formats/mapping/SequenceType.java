package io.cairn.formats.mapping;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The type of a list, a set or an array. Elements may be null, unless they are primitives.
 *
 * @param collection creates an empty collection of the declared class, or is null for an array
 * @param component the class of the elements, if this is an array
 */
public record SequenceType(
    ValueType element, @Nullable Supplier<Collection<Object>> collection, Class<?> component)
    implements ValueType {

  public static SequenceType listOf(ValueType element) {
    return new SequenceType(element, ArrayList::new, Object.class);
  }

  static SequenceType arrayOf(ValueType element, Class<?> component) {
    return new SequenceType(element, null, component);
  }

  /**
   * Returns a factory for collections that are assignable to the given class, or null if there is
   * none.
   */
  static @Nullable Supplier<Collection<Object>> maker(Class<?> type) {
    if (type.isAssignableFrom(ArrayList.class)) {
      return ArrayList::new;
    }
    if (type.isAssignableFrom(LinkedHashSet.class)) {
      return LinkedHashSet::new;
    }
    return type.isAssignableFrom(TreeSet.class) ? TreeSet::new : null;
  }

  @Override
  public @Nullable Object from(@Nullable Object found, SpellingRules spelling) {
    if (found == null) {
      return null;
    }
    if (!(found instanceof List<?> elements)) {
      throw ValueType.unfit(found, "a list");
    }
    Collection<Object> made = collection == null ? new ArrayList<>() : collection.get();
    for (Object one : elements) {
      try {
        add(made, element.from(one, spelling));
      } catch (UnfitValueException e) {
        throw e.in("[" + made.size() + "]");
      }
    }
    return collection == null ? toArray(made) : made;
  }

  @SuppressWarnings("NullAway") // These collections accept null elements.
  private static void add(Collection<Object> made, @Nullable Object value) {
    made.add(value);
  }

  private Object toArray(Collection<Object> values) {
    Object array = Array.newInstance(component, values.size());
    int i = 0;
    for (Object value : values) {
      Array.set(array, i++, value);
    }
    return array;
  }

  /** Returns the elements of a collection or an array. */
  public static Collection<?> elements(Object value) {
    if (value instanceof Collection<?> collection) {
      return collection;
    }
    if (value instanceof Object[] array) {
      return Arrays.asList(array);
    }
    List<Object> elements = new ArrayList<>();
    for (int i = 0; i < Array.getLength(value); i++) {
      elements.add(Array.get(value, i));
    }
    return elements;
  }
}
