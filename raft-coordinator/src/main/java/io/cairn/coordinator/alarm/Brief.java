package io.cairn.coordinator.alarm;

import io.cairn.process.text.PrivateText;
import io.cairn.process.text.ShortLine;
import java.util.regex.Pattern;

/** Shortens the cause of an alarm to about ten words. This class has no side effects. */
public final class Brief {
  /**
   * The usual length limit. It has room for a task's name, the failed operation, and a reason such
   * as a full disk.
   */
  static final int MAX_CHARS = 100;

  /**
   * The length limit for a cause that begins with a server's address or with the position of an
   * input record. That much text fills three lines of a narrow terminal.
   */
  static final int MAX_LONG_CHARS = 220;

  /** Matches the package in a class name such as {@code java.lang.IllegalStateException}. */
  private static final Pattern PACKAGES =
      Pattern.compile("\\b(?:[a-z][a-z0-9_]{0,40}\\.){1,12}(?=[A-Z])");

  /** Matches a stack frame such as {@code at Job.process(Job.java:33)}. */
  private static final Pattern PLACE =
      Pattern.compile(" (?:at |< )[\\w.$/<>]{1,200}\\([^)]{0,80}\\)");

  /** Matches a prefix that names the task twice, such as {@code say/0 failed: job-3/say/0: }. */
  private static final Pattern TWICE =
      Pattern.compile("^(\\S{1,100}) failed: ([\\x{FDD0}\\x{FDD1}]*)job-\\d+/\\1: ");

  /** Matches the name of a channel between tasks, such as {@code job-3/1 edge 0 task 0 to 2: }. */
  private static final Pattern CHANNEL =
      Pattern.compile("job-\\d+/\\d+ edge \\d+(?: \\([a-z]+\\))? task \\d+ to \\d+: ");

  private Brief() {}

  /**
   * Shortens the text to its first non-blank line, and removes package names, stack frames and the
   * names of channels from that line.
   */
  public static String of(String text) {
    return of(text, MAX_CHARS);
  }

  /** Works like {@link #of(String)}, with another length limit. */
  static String of(String text, int maxChars) {
    // Shortening may remove the words by which the text of an older release is recognized.
    String line = ShortLine.first(PrivateText.ofOlderRelease(text));
    String once = CHANNEL.matcher(TWICE.matcher(line).replaceFirst("$1: $2")).replaceAll("");
    String brief = PACKAGES.matcher(PLACE.matcher(once).replaceAll("")).replaceAll("");
    return PrivateText.cut(brief, maxChars);
  }
}
