package io.cairn.storage.state.value;

/**
 * Thrown when stored state does not match the code that tries to use it. Usually the state was
 * written with a schema that is incompatible with the requested one. Retrying does not help.
 */
public final class IncompatibleStateException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * The maximum length of the details in a message, in characters. The details are either the two
   * schemas or a description of their difference. Longer details are shortened, so that any advice
   * at the end of the message stays visible.
   */
  private static final int SHOWN_CHARS = 160;

  private boolean hasAdvice;
  private boolean isConcluded;

  /**
   * Creates an exception for two incompatible schemas.
   *
   * @param state what was being opened, such as the name of a state
   * @param stored the schema with which the state was written
   * @param requested the schema that the code requests
   * @param difference a description of the incompatibility, or empty to show both schemas instead
   */
  public IncompatibleStateException(
      String state, String stored, String requested, String difference) {
    super(
        state
            + (difference.isEmpty()
                ? " was stored as "
                    + shown(stored, SHOWN_CHARS / 2)
                    + " and cannot be opened as "
                    + shown(requested, SHOWN_CHARS / 2)
                : " does not fit what is stored: " + shown(difference, SHOWN_CHARS)));
  }

  /**
   * Creates an exception for any other incompatibility.
   *
   * @param message a one-line explanation for the user
   */
  public IncompatibleStateException(String message) {
    super(message);
  }

  /** Returns a copy of this exception whose message ends with advice for the user. */
  public IncompatibleStateException advising(String remedy) {
    if (isConcluded) {
      return this;
    }
    IncompatibleStateException advising =
        new IncompatibleStateException(getMessage() + (hasAdvice ? "; or " : "; ") + remedy);
    advising.initCause(this);
    return advising;
  }

  /** Returns a copy with a way to keep the state. Further advice is then an alternative to it. */
  public IncompatibleStateException offering(String remedy) {
    IncompatibleStateException offering =
        new IncompatibleStateException(getMessage() + "; " + remedy);
    offering.hasAdvice = true;
    return offering;
  }

  /** Returns a copy with the only advice that makes sense, which takes no further advice. */
  public IncompatibleStateException concluding(String remedy) {
    IncompatibleStateException concluding = offering(remedy);
    concluding.isConcluded = true;
    return concluding;
  }

  private static String shown(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most) + "...";
  }
}
