package io.cairn.formats;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a value does not fit its component or its column. The message gives the path of the
 * component and the reason.
 */
final class UnfitValueException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private static final int SHOWN_CHARACTERS = 60;

  private final String place;
  private final String why;

  /**
   * Creates an exception that has no path yet.
   *
   * @param why the words that follow the path in the message, such as {@code is 'x', not a number}
   */
  UnfitValueException(String why, @Nullable Throwable cause) {
    this("", why, cause);
  }

  private UnfitValueException(String place, String why, @Nullable Throwable cause) {
    super(why, cause);
    this.place = place;
    this.why = why;
  }

  /**
   * Returns a copy with the given component name or index, such as {@code [2]}, in front of its
   * path.
   */
  UnfitValueException in(String name) {
    String inner = place.isEmpty() || place.startsWith("[") ? place : "." + place;
    return new UnfitValueException(name + inner, why, getCause());
  }

  /** Returns whether the path is empty, which means that the error concerns the whole record. */
  boolean isOfWhole() {
    return place.isEmpty();
  }

  @Override
  public String getMessage() {
    return place + " " + why;
  }

  /** Returns a short description of a value for an error message. */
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
