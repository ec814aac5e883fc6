package io.cairn.formats.guess;

import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.ScalarTypes;
import io.cairn.formats.mapping.SpellingRules;
import io.cairn.formats.mapping.UnfitValueException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Guesses the type of a column of texts. It starts with a list of candidate types, and chooses the
 * first one that fits all texts. This class is not thread-safe.
 */
final class TextColumn {
  private final SpellingRules spelling;
  private final List<ScalarType> fitting;
  private boolean seen;

  private TextColumn(SpellingRules spelling, Class<?>... types) {
    this.spelling = spelling;
    this.fitting = new ArrayList<>(Stream.of(types).map(ScalarTypes::known).toList());
  }

  /** Returns a guesser for a CSV column, in which values of every type appear as text. */
  static TextColumn ofTable(SpellingRules spelling) {
    return new TextColumn(
        spelling,
        Integer.class,
        Long.class,
        BigDecimal.class,
        LocalDate.class,
        Instant.class,
        LocalDateTime.class,
        LocalTime.class,
        Boolean.class,
        UUID.class);
  }

  /**
   * Returns a guesser for JSON strings. JSON has its own numbers and booleans, so a string is never
   * guessed to be one of those.
   */
  static TextColumn ofTexts() {
    return new TextColumn(
        SpellingRules.STANDARD,
        LocalDate.class,
        Instant.class,
        LocalDateTime.class,
        LocalTime.class,
        UUID.class);
  }

  void add(String text) {
    if (text.isBlank()) {
      return;
    }
    seen = true;
    // A value with a leading zero is not treated as a number. It is probably an identifier, such as
    // a postal code.
    boolean coded = text.length() > 1 && text.startsWith("0") && Character.isDigit(text.charAt(1));
    fitting.removeIf(
        type -> (coded && Number.class.isAssignableFrom(type.type())) || !fits(text, type));
  }

  private boolean fits(String text, ScalarType type) {
    try {
      return type.from(text, spelling) != null;
    } catch (UnfitValueException e) {
      return false;
    }
  }

  ScalarType type() {
    return seen && !fitting.isEmpty() ? fitting.get(0) : ScalarTypes.known(String.class);
  }
}
