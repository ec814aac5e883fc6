package io.cairn.formats.mapping;

import java.time.DateTimeException;
import org.jspecify.annotations.Nullable;

/**
 * A type that is neither a record nor a container, such as a number, a string or a time. This class
 * is immutable.
 */
public final class ScalarType implements ValueType {

  /** The kinds of scalars for which Avro and Parquet have different column types. */
  public enum Kind {
    BOOLEAN,
    BYTE,
    SHORT,
    INT,
    LONG,
    FLOAT,
    DOUBLE,
    DECIMAL,
    BIG_INTEGER,
    TEXT,
    BYTES,
    DAY,
    TIME,
    DAY_TIME,
    INSTANT,
    UUID
  }

  /**
   * Converts a value from the type that it has in a file to this scalar type. The conversion
   * refuses a value by throwing {@code IllegalArgumentException}, {@code ArithmeticException} or
   * {@code DateTimeException}.
   */
  interface Reading {
    Object of(Object found, SpellingRules spelling);
  }

  private final Class<?> type;
  private final Kind kind;
  private final String what;
  private final @Nullable Object example;
  private final Reading reading;

  /**
   * Creates a type.
   *
   * @param what describes a valid value in error messages, such as "a whole number"
   * @param example a sample value for error messages if this is a time type, and otherwise null
   */
  ScalarType(Class<?> type, Kind kind, String what, @Nullable Object example, Reading reading) {
    this.type = type;
    this.kind = kind;
    this.what = what;
    this.example = example;
    this.reading = reading;
  }

  public Class<?> type() {
    return type;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns whether this is a date, a time or a duration. */
  public boolean isTime() {
    return example != null;
  }

  /** Returns whether this is {@code String}, for which even an empty text is a valid value. */
  public boolean isText() {
    return type == String.class;
  }

  private boolean isCharacter() {
    return type == char.class || type == Character.class;
  }

  @Override
  public @Nullable Object from(@Nullable Object found, SpellingRules spelling) {
    if (found == null) {
      return missing("null", spelling);
    }
    Object value = found;
    if (found instanceof String text && spelling.isNull(text)) {
      return missing("null", spelling);
    }
    if (found instanceof String text && !isText() && !isCharacter()) {
      value = text.strip();
      if (value.equals("")) {
        return missing("empty", spelling);
      }
    }
    try {
      return reading.of(value, spelling);
    } catch (UnfitValueException e) {
      throw e;
    } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
      String wanted = wanted(spelling);
      throw new UnfitValueException(
          "is "
              + UnfitValueException.shown(value)
              + (value instanceof String text
                  ? SpellingAdvice.after(text, this, wanted, spelling)
                  : ", not " + wanted),
          e);
    }
  }

  private @Nullable Object missing(String how, SpellingRules spelling) {
    if (type.isPrimitive()) {
      throw new UnfitValueException("is " + how + ", not " + wanted(spelling), null);
    }
    return null;
  }

  private String wanted(SpellingRules spelling) {
    return example == null ? what : what + " like " + spelling.text(example);
  }
}
