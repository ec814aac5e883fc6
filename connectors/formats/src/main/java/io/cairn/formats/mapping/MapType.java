package io.cairn.formats.mapping;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The type of a map, whose keys may be of any type.
 *
 * @param map creates an empty map of the declared class
 */
public record MapType(ValueType key, ValueType value, Supplier<Map<Object, Object>> map)
    implements ValueType {

  /**
   * The field name of an entry's key. If a format's own maps do not support the key type, the map
   * is stored as a list of entries. Each entry has the fields {@code KEY} and {@link #VALUE}.
   */
  public static final String KEY = "key";

  public static final String VALUE = "value";

  public static MapType of(ValueType key, ValueType value) {
    return new MapType(key, value, LinkedHashMap::new);
  }

  /**
   * Returns a factory for maps that are assignable to the given class, or null if there is none.
   */
  static @Nullable Supplier<Map<Object, Object>> maker(Class<?> type) {
    if (type.isAssignableFrom(LinkedHashMap.class)) {
      return LinkedHashMap::new;
    }
    return type.isAssignableFrom(TreeMap.class) ? TreeMap::new : null;
  }

  /**
   * Returns whether the keys are scalars, and so can be written as the field names of an object.
   */
  public boolean hasKeysOfText() {
    return key instanceof ScalarType;
  }

  @Override
  public @Nullable Object from(@Nullable Object found, SpellingRules spelling) {
    if (found == null) {
      return null;
    }
    if (!(found instanceof List<?> entries)) {
      throw ValueType.unfit(found, "a map");
    }
    Map<Object, Object> made = map.get();
    for (Object entry : entries) {
      if (!(entry instanceof @Nullable Object[] pair) || pair.length != 2) {
        throw ValueType.unfit(found, "a map");
      }
      Object name = checkedKey(key.from(pair[0], spelling));
      try {
        put(made, name, value.from(pair[1], spelling));
      } catch (UnfitValueException e) {
        throw e.in("[" + name + "]");
      }
    }
    return made;
  }

  /**
   * Returns the given key of a map.
   *
   * @throws UnfitValueException if the key is null, which no format can represent
   */
  public static Object checkedKey(@Nullable Object key) {
    if (key == null) {
      throw new UnfitValueException("has a key that is null", null);
    }
    return key;
  }

  @SuppressWarnings("NullAway") // These maps accept null values.
  private static void put(Map<Object, Object> made, Object name, @Nullable Object value) {
    made.put(name, value);
  }
}
