package io.cairn.chaos.harness;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The arguments that have not been consumed yet. Reading an option removes it and its value. */
final class Arguments {
  private final List<String> left;

  Arguments(List<String> arguments) {
    left = new ArrayList<>(arguments);
  }

  String text(String option, String otherwise) {
    int at = left.indexOf(option);
    if (at < 0) {
      return otherwise;
    }
    if (at + 1 == left.size()) {
      throw new IllegalArgumentException(option + " needs a value");
    }
    left.remove(at);
    return left.remove(at);
  }

  /**
   * Reads an option with two possible values, and returns whether it has the second. The default is
   * the first.
   */
  boolean isSecond(String option, String first, String second) {
    return isSecond(option, first, second, first);
  }

  boolean isSecond(String option, String first, String second, String otherwise) {
    String text = text(option, otherwise);
    if (!text.equals(first) && !text.equals(second)) {
      throw new IllegalArgumentException(
          option + " is " + first + " or " + second + ", not '" + text + "'");
    }
    return text.equals(second);
  }

  List<String> list(String option, List<String> otherwise) {
    String text = text(option, "");
    return text.isEmpty() ? otherwise : Arrays.asList(text.split(",", -1));
  }

  long number(String option, long otherwise) {
    String text = text(option, Long.toString(otherwise));
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(option + " needs a number, not '" + text + "'", e);
    }
  }

  double decimal(String option, double otherwise) {
    String text = text(option, Double.toString(otherwise));
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(option + " needs a number, not '" + text + "'", e);
    }
  }

  void requireAllRead() {
    if (!left.isEmpty()) {
      throw new IllegalArgumentException("'" + left.get(0) + "' is no option; see --help");
    }
  }
}
