package io.cairn.formats;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps the field names of JSON objects to the components of a record, and caches the results. This
 * class is not thread-safe.
 */
final class JsonNames {

  /** Limits the cache, because some files use data as field names. */
  private static final int MOST_KNOWN = 1_000;

  private final List<String> titles;
  private final ColumnNames components;
  private final Map<String, Integer> known = new HashMap<>();

  /** Creates the mapping from the expected field name of each component. */
  JsonNames(List<String> titles) {
    this.titles = titles;
    this.components = new ColumnNames(titles);
  }

  /** Returns the index of the component for a field, or a negative number if there is none. */
  int find(String field) {
    Integer place = known.get(field);
    if (place != null) {
      return place;
    }
    int found = components.find(field);
    if (known.size() < MOST_KNOWN) {
      known.put(field, found);
    }
    return found;
  }

  /**
   * Returns whether a field should be read into its component. An exact match wins: if an object
   * has both {@code id} and {@code _id}, then {@code id} is read.
   *
   * @param taken the field that was chosen for each component so far; this method updates it
   * @throws UnfitValueException if two fields match equally well
   */
  boolean isMeant(String field, int component, @Nullable String[] taken) {
    String before = taken[component];
    String title = titles.get(component);
    if (before == null || field.equals(title)) {
      taken[component] = field;
      return true;
    }
    if (before.equals(title)) {
      return false;
    }
    if (!before.equals(field)) {
      throw new UnfitValueException(
          "has fields '" + before + "' and '" + field + "', and both may be '" + title + "'", null);
    }
    return true;
  }
}
