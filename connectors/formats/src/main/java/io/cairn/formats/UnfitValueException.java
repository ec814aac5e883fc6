package io.cairn.formats;

import org.jspecify.annotations.Nullable;

/** A value of a file that a component cannot hold: which one, and why. */
final class UnfitValueException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private static final int SHOWN_CHARACTERS = 60;

  private final String place;
  private final String why;

  /**
   * @param why in words that follow the value's name: {@code is 'x', not a number}
   */
  UnfitValueException(String why, @Nullable Throwable cause) {
    this("", why, cause);
  }

  private UnfitValueException(String place, String why, @Nullable Throwable cause) {
    super(why, cause);
    this.place = place;
    this.why = why;
  }

  /** The same as a part of what has a name, such as {@code parts} or {@code [2]}. */
  UnfitValueException in(String name) {
    String inner = place.isEmpty() || place.startsWith("[") ? place : "." + place;
    return new UnfitValueException(name + inner, why, getCause());
  }

  /** Whether it is the whole record, not a part of it. */
  boolean isOfWhole() {
    return place.isEmpty();
  }

  @Override
  public String getMessage() {
    return place + " " + why;
  }

  /** A value for a message: not longer than a person wants to read. */
  static String shown(Object value) {
    if (value instanceof byte[] bytes) {
      return bytes.length + " bytes";
    }
    if (value instanceof Object[]) {
      return "a record";
    }
    if (value instanceof Iterable) {
      return "a list";
    }
    String text = value.toString();
    String some =
        text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "…" : text;
    return value instanceof String ? "'" + some + "'" : some;
  }
}
