package io.cairn.coordinator.alarm;

import io.cairn.process.ShortLine;
import java.util.regex.Pattern;

/** A cause in about ten words. Pure. */
public final class Brief {
  /** A task, what it could not do, and that its disk is full. */
  static final int MAX_CHARS = 100;

  /** For a cause that names a server or a record's position first: three narrow lines. */
  static final int MAX_LONG_CHARS = 220;

  /** {@code java.lang.IllegalStateException}, whose package nobody needs at first sight. */
  private static final Pattern PACKAGES =
      Pattern.compile("\\b(?:[a-z][a-z0-9_]{0,40}\\.){1,12}(?=[A-Z])");

  /** {@code at Job.process(Job.java:33)}, with what follows. */
  private static final Pattern PLACE =
      Pattern.compile(" (?:at |< )[\\w.$/<>]{1,200}\\([^)]{0,80}\\)");

  /** {@code say/0 failed: job-3/say/0: } names the task twice. */
  private static final Pattern TWICE = Pattern.compile("^(\\S{1,100}) failed: job-\\d+/\\1: ");

  private Brief() {}

  /** The first line that is not blank, without packages and places in code. */
  public static String of(String text) {
    return of(text, MAX_CHARS);
  }

  /** The same with another limit. */
  static String of(String text, int maxChars) {
    String once = TWICE.matcher(ShortLine.first(text)).replaceFirst("$1: ");
    String brief = PACKAGES.matcher(PLACE.matcher(once).replaceAll("")).replaceAll("");
    return ShortLine.cut(brief, maxChars);
  }
}
