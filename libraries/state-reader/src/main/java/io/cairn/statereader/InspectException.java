package io.cairn.statereader;

/** Refuses a request about stored state, with one line for the user who made it. */
public class InspectException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says what is wrong and what to do. */
  public InspectException(String line) {
    super(line);
  }
}
