package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;

/** Says why a value that a person wrote does not fit its schema, and where in the value it is. */
public final class BadValueException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int SHOWN_CHARACTERS = 40;

  private final String path;

  /** Creates an exception about a whole value. */
  public BadValueException(String problem) {
    this("", problem);
  }

  private BadValueException(String path, String problem) {
    super(problem);
    this.path = path;
  }

  /** Returns the exception for a value that is not what was expected, such as "a date". */
  public static BadValueException expected(String what, JsonNode found) {
    if (found.isNull() || found.isMissingNode()) {
      return new BadValueException("it is empty, but must be " + what);
    }
    String text = found.isTextual() ? found.asText() : found.toString();
    String shown =
        text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "…" : text;
    return new BadValueException("'" + shown + "' is not " + what);
  }

  /** Returns the same problem as seen from the value that has the bad one as this field. */
  public BadValueException within(String field) {
    return new BadValueException(
        path.isEmpty() ? field : field + "." + path, String.valueOf(getMessage()));
  }

  /** Returns the fields that lead to the bad value, joined by dots. */
  public String path() {
    return path;
  }
}
