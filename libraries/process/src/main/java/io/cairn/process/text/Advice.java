package io.cairn.process.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of an error message that ends by suggesting a command to fix the problem. An example is
 * {@code bad record at orders-3 offset 7: it is null; to skip it: cairn job bad-records 1 orders
 * skip}. Code that shortens or wraps messages uses this class to keep the command intact, so that
 * users can copy it.
 *
 * @param failure the text before the advice
 * @param purpose what the command achieves, such as {@code to skip it}
 * @param command the command, which begins with {@code cairn}
 */
public record Advice(String failure, String purpose, String command) {
  private static final Pattern ENDING =
      Pattern.compile("; (to [a-z ]{1,30}): (cairn [^;:\\n]{1,140})$");

  /** Splits a message into its parts, or returns empty if it does not end with advice. */
  public static Optional<Advice> in(String message) {
    Matcher found = ENDING.matcher(message);
    return found.find()
        ? Optional.of(
            new Advice(message.substring(0, found.start()), found.group(1), found.group(2)))
        : Optional.empty();
  }

  /** Returns the advice as it appears at the end of the message, starting with the semicolon. */
  public String ending() {
    return "; " + purpose + ": " + command;
  }
}
