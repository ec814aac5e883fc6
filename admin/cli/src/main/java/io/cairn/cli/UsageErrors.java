package io.cairn.cli;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Turns picocli's errors about wrong arguments into one-line messages for the user. */
final class UsageErrors {
  /**
   * Matches picocli's list of enum constants. Picocli prints them in upper case, but users type
   * them in lower case.
   */
  private static final Pattern CHOICES =
      Pattern.compile("expected one of \\[([A-Z_, ]+)] \\(case-insensitive\\)");

  private static final Pattern TIME =
      Pattern.compile("'([0-9]{1,9}) ?(ms|s|m|min|h)' is not a whole number$");

  private UsageErrors() {}

  /**
   * Returns a message that says what is wrong, suggests similar valid words, and points to the
   * help.
   */
  static String line(ParameterException e) {
    CommandLine command = e.getCommandLine();
    String hint = "Try '" + command.getCommandSpec().qualifiedName() + " --help'.";
    return (e instanceof UnmatchedArgumentException unmatched ? unmatched(unmatched) : plain(e))
        + " "
        + hint;
  }

  private static String unmatched(UnmatchedArgumentException e) {
    String typed = e.getUnmatched().get(0);
    boolean group = !e.getCommandLine().getSubcommands().isEmpty();
    String what = e.isUnknownOption() ? "option" : group ? "command" : "argument";
    String prefix =
        what.equals("command") ? e.getCommandLine().getCommandSpec().qualifiedName() + " " : "";
    List<String> meant =
        e.getSuggestions().stream()
            .sorted(Comparator.comparingLong(word -> -lettersInPlace(word, typed)))
            .map(word -> prefix + word)
            .toList();
    String hint = meant.isEmpty() ? "" : " Did you mean: " + String.join(" or ", meant) + "?";
    return "unknown " + what + " '" + typed + "'." + hint;
  }

  /** Picocli compares pairs of letters, and so would rank "state" above "status" for "statos". */
  private static long lettersInPlace(String word, String typed) {
    return IntStream.range(0, Math.min(word.length(), typed.length()))
        .filter(i -> word.charAt(i) == typed.charAt(i))
        .count();
  }

  private static String plain(ParameterException e) {
    String message = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
    message = message.replaceFirst(" is not an? (int|long)$", " is not a whole number");
    Matcher choices = CHOICES.matcher(message);
    if (choices.find()) {
      String words = choices.group(1).toLowerCase(Locale.ROOT);
      message = choices.replaceFirst(Matcher.quoteReplacement("expected one of " + words));
    }
    message += inNumbers(message, e.getArgSpec());
    return message.endsWith(".") ? message : message + ".";
  }

  /**
   * Returns a hint for a user who typed a duration such as {@code 5s} where an option takes a plain
   * number without a unit. The hint says which number to type instead. For any other error, returns
   * an empty string.
   */
  private static String inNumbers(String message, @Nullable ArgSpec option) {
    Matcher time = TIME.matcher(message);
    String unit = option == null ? "" : option.paramLabel();
    if (!time.find() || !(unit.equals("MILLIS") || unit.equals("SECONDS"))) {
      return "";
    }
    long millis =
        Long.parseLong(time.group(1))
            * switch (time.group(2)) {
              case "ms" -> 1L;
              case "s" -> 1_000L;
              case "m", "min" -> 60_000L;
              default -> 3_600_000L;
            };
    return unit.equals("MILLIS")
        ? "; give the milliseconds without a unit: " + millis
        : "; give the seconds without a unit: " + Math.max(1, millis / 1_000);
  }
}
