package io.cairn.api.files;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Recognizes hidden files, and files that are still being written, by their names. This class has
 * no side effects.
 */
final class UnfinishedFiles {

  /**
   * Matches the temporary names that editors, browsers, {@code scp} clients and {@code hadoop fs
   * -put} use until a file is complete. Other programs use hidden names instead.
   */
  private static final Pattern ENDING =
      Pattern.compile(
          ".*(~|\\.(part|partial|filepart|tmp|temp|sw[a-z]|crdownload|download|inprogress|lock"
              + "|_copying_))");

  private UnfinishedFiles() {}

  /** Returns whether a name begins with a dot or an underscore. */
  static boolean isHidden(String name) {
    return name.startsWith("_") || name.startsWith(".");
  }

  /**
   * Returns whether a file must be ignored because its name is hidden or temporary.
   *
   * @param pattern the job's pattern for file names. If the pattern itself ends in a temporary
   *     suffix, files with such suffixes are read.
   */
  static boolean has(String name, String pattern) {
    return isHidden(name) || (hasTemporarySuffix(name) && !hasTemporarySuffix(pattern));
  }

  private static boolean hasTemporarySuffix(String name) {
    return ENDING.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }
}
