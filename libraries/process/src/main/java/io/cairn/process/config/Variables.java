package io.cairn.process.config;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces references such as {@code ${HOSTNAME}} with the values of environment variables. This
 * lets several processes share one configuration file, such as pods created from one template.
 */
final class Variables {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");

  private Variables() {}

  /**
   * Returns the text with all references replaced.
   *
   * @param environment returns the value of a variable, or null if it is not set
   * @throws IllegalArgumentException if a variable is empty or not set
   */
  static String filledIn(String text, UnaryOperator<@Nullable String> environment) {
    Matcher variable = VARIABLE.matcher(text);
    StringBuilder filled = new StringBuilder();
    while (variable.find()) {
      String value = environment.apply(variable.group(1));
      if (value == null || value.isEmpty()) {
        throw new IllegalArgumentException(
            "the environment has no variable "
                + variable.group(1)
                + "; set that variable, or write the value directly in the file");
      }
      variable.appendReplacement(filled, Matcher.quoteReplacement(value));
    }
    return variable.appendTail(filled).toString();
  }
}
