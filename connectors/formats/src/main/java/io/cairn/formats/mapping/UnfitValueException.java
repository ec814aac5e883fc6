package io.cairn.formats.mapping;

import org.jspecify.annotations.Nullable;

/**
 * Signals that a value does not fit its destination. When reading, the destination is a component
 * of a Java record. When writing, it is a column. The message gives the reason, preceded by the
 * path of the component, such as {@code items[2].price}.
 */
public final class UnfitValueException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private static final int SHOWN_CHARACTERS = 60;

  private final String path;
  private final String why;

  /**
   * Creates an exception that has no path yet.
   *
   * @param why the words that follow the path in the message, such as {@code is 'x', not a number}
   */
  public UnfitValueException(String why, @Nullable Throwable cause) {
    this("", why, cause);
  }

  private UnfitValueException(String path, String why, @Nullable Throwable cause) {
    super(why, cause);
    this.path = path;
    this.why = why;
  }

  /**
   * Returns a copy with the given component name or index, such as {@code [2]}, in front of its
   * path.
   */
  public UnfitValueException in(String name) {
    String inner = path.isEmpty() || path.startsWith("[") ? path : "." + path;
    return new UnfitValueException(name + inner, why, getCause());
  }

  /** Returns whether the path is empty, which means that the error concerns the whole record. */
  public boolean concernsWholeRecord() {
    return path.isEmpty();
  }

  @Override
  public String getMessage() {
    return path + " " + why;
  }

  /** Returns a short description of a value for an error message. */
  public static String shown(Object value) {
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
