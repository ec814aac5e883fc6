package io.cairn.formats.mapping;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Matches the columns of a file to the components of a Java record by name, in the same way for all
 * formats. An exact match wins. Otherwise case, spaces and punctuation are ignored, so {@code
 * delayMinutes} matches {@code delay_minutes} and {@code Delay Minutes}. This class is immutable.
 */
public final class ColumnNames {

  /** The result of a search when no column matches. */
  public static final int NONE = -1;

  /** The result of a search when several columns match equally well. */
  static final int SEVERAL = -2;

  private static final Pattern LEFT_OUT = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]");
  private static final int SHOWN_NAMES = 12;

  private final List<String> names;
  private final Map<String, Integer> exact = new HashMap<>();
  private final Map<String, Integer> plain = new HashMap<>();

  public ColumnNames(List<String> names) {
    this.names = List.copyOf(names);
    for (int i = 0; i < names.size(); i++) {
      exact.merge(names.get(i), i, (one, other) -> SEVERAL);
      plain.merge(plain(names.get(i)), i, (one, other) -> SEVERAL);
    }
  }

  /**
   * Returns a name in lower case and with only its letters and digits. Unicode is normalized too,
   * so it does not matter whether an umlaut is stored as one character or two.
   */
  public static String plain(String name) {
    String composed = Normalizer.normalize(name, Normalizer.Form.NFC);
    // Converting to upper case first makes ß equal to ss.
    String folded = composed.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
    return LEFT_OUT.matcher(folded).replaceAll("");
  }

  /** Returns the index of the matching column, or {@link #NONE} or {@link #SEVERAL}. */
  public int find(String name) {
    Integer place = exact.get(name);
    return place != null ? place : plain.getOrDefault(plain(name), NONE);
  }

  /**
   * Returns the index of the column for each component of a record. The index is {@link #NONE} for
   * an optional component that has no column.
   *
   * @param columnNames the column names that the job has set explicitly, by component name
   * @throws UnfitValueException if a column is missing or ambiguous
   */
  public int[] placesOf(RecordType record, Map<String, String> columnNames) {
    int[] places = new int[record.components().size()];
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < places.length; i++) {
      RecordType.Component component = record.components().get(i);
      String name = columnNames.getOrDefault(component.name(), component.name());
      places[i] = find(name);
      if (places[i] == SEVERAL) {
        throw new UnfitValueException("has several columns called '" + name + "'", null);
      }
      if (places[i] == NONE && !component.type().mayBeAbsent()) {
        missing.add("'" + name + "'");
      }
    }
    if (!missing.isEmpty()) {
      throw new UnfitValueException(
          "has no column " + String.join(", ", missing) + "; it has " + shown(), null);
    }
    return places;
  }

  private String shown() {
    String some = String.join(", ", names.subList(0, Math.min(SHOWN_NAMES, names.size())));
    return names.size() > SHOWN_NAMES ? some + ", …" : some;
  }
}
