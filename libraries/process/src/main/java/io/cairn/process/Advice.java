package io.cairn.process;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A failure's message that ends with the command that helps, such as {@code bad record at orders-3
 * offset 7: it is null; to skip it: cairn job bad-records 1 orders skip}. Whoever shortens or wraps
 * such a message keeps the command whole, so that it can be copied. Pure.
 *
 * @param failure what comes before the advice
 * @param purpose such as {@code to skip it}
 * @param command begins with {@code cairn}
 */
public record Advice(String failure, String purpose, String command) {
  private static final Pattern ENDING =
      Pattern.compile("; (to [a-z ]{1,30}): (cairn [^;:\\n]{1,140})$");

  /** The parts of a message; empty if it does not end with such advice. */
  public static Optional<Advice> in(String message) {
    Matcher found = ENDING.matcher(message);
    return found.find()
        ? Optional.of(
            new Advice(message.substring(0, found.start()), found.group(1), found.group(2)))
        : Optional.empty();
  }

  /** The end of the message, from the semicolon on. */
  public String ending() {
    return "; " + purpose + ": " + command;
  }
}
