package io.cairn.process.config;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.text.similarity.LevenshteinDistance;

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
      int edits =
          LevenshteinDistance.getDefaultInstance()
              .apply(typed.toLowerCase(Locale.ROOT), word.toLowerCase(Locale.ROOT));
      if (edits < bestEdits) {
        best = word;
        bestEdits = edits;
      }
    }
    return Optional.ofNullable(best);
  }
}
