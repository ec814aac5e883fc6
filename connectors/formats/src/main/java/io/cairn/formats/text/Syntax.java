package io.cairn.formats.text;

/**
 * The state machine that finds the fields and the end of a record in a text file. A line break ends
 * a record, unless it is inside quotes. An opening quote must be the first character of its field,
 * apart from spaces. Inside quotes, two quotes stand for one literal quote.
 *
 * @param separator the field separator, or 0 if records have no fields
 * @param quote the quote character, or 0 if there is none
 * @param escape the character that takes away the special meaning of the next one, or 0 if there is
 *     none
 */
public record Syntax(char separator, char quote, char escape, char lineEnd) {

  /**
   * The state at the beginning of a field. {@code BARE} is inside an unquoted field, and {@code
   * QUOTED} is inside a quoted one.
   */
  public static final int BEGIN = 0;

  public static final int BARE = 1;
  public static final int QUOTED = 2;

  /**
   * The state after a quote inside a quoted field. That quote either closes the field or is the
   * first half of a doubled quote.
   */
  static final int CLOSED = 3;

  /** The state after a space that follows a closing quote. */
  static final int AFTER = 4;

  /** The state after the end of the record. */
  static final int END = 6;

  /** The state after an illegal character that follows a closing quote. */
  public static final int BROKEN = 5;

  /** The state after the escape character, outside quotes. */
  public static final int ESCAPED = 7;

  /** The state after the escape character, inside quotes. */
  static final int QUOTED_ESCAPED = 8;

  /** Returns the syntax in which each line is one record. */
  public static Syntax lines(char lineEnd) {
    return new Syntax('\0', '\0', '\0', lineEnd);
  }

  boolean hasQuotes() {
    return quote != 0;
  }

  /** Returns the state that follows {@code state} when the character {@code c} is read. */
  public int after(int state, char c) {
    if (state == QUOTED) {
      return c == quote ? CLOSED : c == escape && escape != 0 ? QUOTED_ESCAPED : QUOTED;
    }
    if (state >= ESCAPED) {
      return state == ESCAPED ? BARE : QUOTED;
    }
    if (c == escape && escape != 0 && (state == BEGIN || state == BARE)) {
      return ESCAPED;
    }
    if (c == lineEnd) {
      return END;
    }
    if (c == separator && separator != 0) {
      return BEGIN;
    }
    if (state == CLOSED && c == quote) {
      return QUOTED;
    }
    if (state == CLOSED || state == AFTER) {
      return c == '\r' || c == ' ' ? AFTER : BROKEN;
    }
    if (state == BEGIN && quote != 0 && (c == quote || c == ' ')) {
      return c == quote ? QUOTED : BEGIN;
    }
    return BARE;
  }
}
