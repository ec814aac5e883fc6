package io.cairn.formats.json;

import io.cairn.formats.mapping.ColumnNames;
import io.cairn.formats.mapping.UnfitValueException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps the field names of JSON objects to the components of a Java record, and caches the results.
 * Names need not match exactly: case and punctuation are ignored. This class is not thread-safe.
 */
final class JsonNames {

  /**
   * The maximum size of the cache. Some files use data as field names, and so have any number of
   * different names.
   */
  private static final int MAX_KNOWN = 1_000;

  private final List<String> columnNames;
  private final ColumnNames components;
  private final Map<String, Integer> known = new HashMap<>();

  /** Creates the mapping. The list holds the expected field name of each component. */
  JsonNames(List<String> columnNames) {
    this.columnNames = columnNames;
    this.components = new ColumnNames(columnNames);
  }

  /** Returns the index of the component for a field, or a negative number if there is none. */
  int find(String field) {
    Integer place = known.get(field);
    if (place != null) {
      return place;
    }
    int found = components.find(field);
    if (known.size() < MAX_KNOWN) {
      known.put(field, found);
    }
    return found;
  }

  /**
   * Returns whether a field should be read into the component that it matches. Several fields may
   * match one component, and an exact match then wins. For example, if an object has both {@code
   * id} and {@code _id}, then {@code id} is read.
   *
   * @param taken the field that was chosen for each component so far; this method updates it
   * @throws UnfitValueException if two fields match equally well
   */
  boolean isMeant(String field, int component, @Nullable String[] taken) {
    String before = taken[component];
    String columnName = columnNames.get(component);
    if (before == null || field.equals(columnName)) {
      taken[component] = field;
      return true;
    }
    if (before.equals(columnName)) {
      return false;
    }
    if (!before.equals(field)) {
      throw new UnfitValueException(
          "has fields '" + before + "' and '" + field + "', and both may be '" + columnName + "'",
          null);
    }
    return true;
  }
}
