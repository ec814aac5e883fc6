package io.cairn.api.files;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which files are of one log, by their names: {@code app.log.1}, {@code app.log-20261201.gz},
 * {@code app.log.old} and {@code app-2026-12-01.log} were {@code app.log}, or would have been.
 * Pure.
 */
final class LogNames {
  private static final Pattern PACKED =
      Pattern.compile("\\.(gz|zst|bz2|xz|lz4|Z|zip|7z|lzma|lzo|lz|br)$");

  /** A number, or a date and time. */
  private static final String MARK = "(\\d[\\d._:TZ+-]*|old)";

  private static final Pattern BEHIND = Pattern.compile("(.+?)[._-]" + MARK);
  private static final Pattern WITHIN = Pattern.compile("(.+?)[._-]" + MARK + "(\\.[A-Za-z]+)");

  /** Numbers of more digits are dates. */
  private static final int MOST_DIGITS = 4;

  private LogNames() {}

  /** A name without that of its compression. */
  static String unpacked(String name) {
    return PACKED.matcher(name).replaceFirst("");
  }

  /** The name of the log, if this is one of its older files whatever else there is. */
  static Optional<String> older(String name) {
    Matcher behind = BEHIND.matcher(unpacked(name));
    return behind.matches() ? Optional.of(behind.group(1)) : Optional.empty();
  }

  /**
   * The name of the log that a file belongs to.
   *
   * @param logs that are known: {@code server-1.log} is one of its own where there is no {@code
   *     server.log}
   */
  static String logOf(String name, Collection<String> logs) {
    Optional<String> older = older(name);
    if (older.isPresent()) {
      return older.get();
    }
    Matcher within = WITHIN.matcher(unpacked(name));
    if (within.matches() && logs.contains(within.group(1) + within.group(3))) {
      return within.group(1) + within.group(3);
    }
    return unpacked(name);
  }

  /**
   * The name of the log that a file would belong to if all possible logs existed. Unlike {@link
   * #logOf}, it depends on the name alone.
   */
  static String family(String name) {
    String plain = older(name).orElse(unpacked(name));
    Matcher within = WITHIN.matcher(plain);
    String family = within.matches() ? within.group(1) + within.group(3) : plain;
    return family.equals(name) ? name : family(family);
  }

  /**
   * The files of one log, oldest first. Of numbers the greatest is the oldest, as {@code logrotate}
   * has it, and of dates the least.
   */
  static Comparator<String> oldestFirst(String log) {
    return Comparator.comparing((String name) -> age(name, log)).thenComparing(name -> name);
  }

  private static String age(String name, String log) {
    String plain = unpacked(name);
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
