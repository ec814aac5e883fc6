package io.cairn.api.files;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Groups file names into logs. For example, {@code app.log.1}, {@code app.log-20261201.gz}, {@code
 * app.log.old} and {@code app-2026-12-01.log} all belong to the log {@code app.log}. This class has
 * no side effects.
 */
final class LogNames {
  private static final Pattern COMPRESSED =
      Pattern.compile("\\.(gz|zst|bz2|xz|lz4|Z|zip|7z|lzma|lzo|lz|br)$");

  /** Matches what rotation adds to a name: a number, a date and time, or "old". */
  private static final String MARK = "(\\d[\\d._:TZ+-]*|old)";

  private static final Pattern BEHIND = Pattern.compile("(.+?)[._-]" + MARK);
  private static final Pattern WITHIN = Pattern.compile("(.+?)[._-]" + MARK + "(\\.[A-Za-z]+)");

  /** A number with more digits than this is taken as a date. */
  private static final int MOST_DIGITS = 4;

  private LogNames() {}

  /** Returns a name without the suffix of its compression, such as {@code .gz}. */
  static String withoutCompression(String name) {
    return COMPRESSED.matcher(name).replaceFirst("");
  }

  /** Returns the log's name if this name ends with a rotation suffix, as {@code app.log.1} does. */
  static Optional<String> older(String name) {
    Matcher behind = BEHIND.matcher(withoutCompression(name));
    return behind.matches() ? Optional.of(behind.group(1)) : Optional.empty();
  }

  /**
   * Returns the name of the log that a file belongs to.
   *
   * @param logs the known logs. For example, {@code server-1.log} is a log of its own unless {@code
   *     server.log} is known.
   */
  static String logOf(String name, Collection<String> logs) {
    Optional<String> older = older(name);
    if (older.isPresent()) {
      return older.get();
    }
    Matcher within = WITHIN.matcher(withoutCompression(name));
    if (within.matches() && logs.contains(within.group(1) + within.group(3))) {
      return within.group(1) + within.group(3);
    }
    return withoutCompression(name);
  }

  /**
   * Returns the name that remains when everything that looks like a rotation number, a date or a
   * compression suffix is removed. Unlike with {@link #logOf}, the result does not depend on which
   * logs are known.
   */
  static String family(String name) {
    String plain = older(name).orElse(withoutCompression(name));
    Matcher within = WITHIN.matcher(plain);
    String family = within.matches() ? within.group(1) + within.group(3) : plain;
    return family.equals(name) ? name : family(family);
  }

  /**
   * Orders the files of one log from oldest to newest. Among numbered files, a higher number means
   * an older file, as with {@code logrotate}. Dated files are ordered by their dates.
   */
  static Comparator<String> oldestFirst(String log) {
    return Comparator.comparing((String name) -> age(name, log)).thenComparing(name -> name);
  }

  private static String age(String name, String log) {
    String plain = withoutCompression(name);
    if (plain.equals(log)) {
      return "3";
    }
    String mark = markOf(plain);
    if (mark.equals("old")) {
      return "2";
    }
    if (mark.matches("\\d{1," + MOST_DIGITS + "}")) {
      return "1 " + (100_000 - Integer.parseInt(mark));
    }
    StringBuilder date = new StringBuilder("0");
    for (String number : mark.split("\\D+", -1)) {
      date.append(' ').append("0".repeat(Math.max(0, 14 - number.length()))).append(number);
    }
    return date.toString();
  }

  private static String markOf(String plain) {
    Matcher behind = BEHIND.matcher(plain);
    if (behind.matches()) {
      return behind.group(2);
    }
    Matcher within = WITHIN.matcher(plain);
    return within.matches() ? within.group(2) : "";
  }
}
