package io.cairn.process.config;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Guesses which known key a misspelled key was meant to be, for "did you mean" hints. */
final class NearestWord {
  /**
   * The maximum edit distance for a guess. The distance must also not exceed a third of the typed
   * word's length.
   */
  private static final int MAX_EDITS = 3;

  /** Two words also match if one is a prefix of the other and has at least this many characters. */
  private static final int MIN_BEGINNING = 3;

  private NearestWord() {}

  /**
   * Returns the known word that was probably meant, enclosed in quotes. If several words match by
   * prefix, the result lists all of them.
   */
  static Optional<String> of(String typed, Collection<String> known) {
    String begun =
        known.stream()
            .filter(word -> begins(typed, word) || begins(word, typed))
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" or "));
    return begun.isEmpty()
        ? nearest(typed, known).map(word -> "'" + word + "'")
        : Optional.of(begun);
  }

  private static boolean begins(String part, String word) {
    return part.length() >= MIN_BEGINNING && word.regionMatches(true, 0, part, 0, part.length());
  }

  private static Optional<String> nearest(String typed, Collection<String> known) {
    int limit = Math.min(MAX_EDITS, typed.length() / 3);
    String best = null;
    int bestEdits = limit + 1;
    for (String word : known) {
      int edits = edits(typed.toLowerCase(Locale.ROOT), word.toLowerCase(Locale.ROOT));
      if (edits < bestEdits) {
        best = word;
        bestEdits = edits;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Returns the Levenshtein distance: the fewest insertions, deletions and replacements needed. */
  private static int edits(String a, String b) {
    int[] row = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replace = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replace, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
