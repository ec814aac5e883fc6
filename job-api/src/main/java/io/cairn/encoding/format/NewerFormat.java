package io.cairn.encoding.format;

import io.cairn.api.Internal;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects data that a newer release has written, and builds the error message for it. Such data
 * must not be reported as damaged, because the remedy is different: the user must run the newer
 * release, not restore another copy of the data. This class is thread-safe.
 */
@Internal
public final class NewerFormat {
  /** In a file's magic, the letters name the format and the digits give its version. */
  private static final Pattern MAGIC = Pattern.compile("([A-Z]+)(\\d+)");

  private NewerFormat() {}

  /**
   * Checks whether a file's magic is a newer version of the expected one.
   *
   * @param magic the newest magic that this release knows, such as {@code CRNVOTE1}
   * @param file the whole file or its first bytes
   * @return an error message to append to the file's name, or nothing if the file is not a newer
   *     version of the same format
   */
  public static Optional<String> of(String magic, byte[] file) {
    int length = Math.min(magic.length(), file.length);
    String begin = new String(file, 0, length, StandardCharsets.US_ASCII);
    Matcher known = MAGIC.matcher(magic);
    Matcher found = MAGIC.matcher(begin);
    return known.matches()
            && found.matches()
            && found.group(1).equals(known.group(1))
            && Integer.parseInt(found.group(2)) > Integer.parseInt(known.group(2))
        ? Optional.of(say("format " + begin, magic))
        : Optional.empty();
  }

  /** Checks a version that is stored as an unsigned number, as {@link #of(String, byte[])} does. */
  public static Optional<String> of(int known, int version) {
    return Integer.compareUnsigned(version, known) > 0
        ? Optional.of(say("version " + Integer.toUnsignedString(version), "version " + known))
        : Optional.empty();
  }

  /**
   * Throws an exception if a file's magic is a newer version of the expected one.
   *
   * @param what names the file at the start of the message
   */
  public static void refuse(String what, String magic, byte[] file) throws NewerFormatException {
    refuse(what, of(magic, file));
  }

  /** Throws an exception if a version is newer than the known one. */
  public static void refuse(String what, int known, int version) throws NewerFormatException {
    refuse(what, of(known, version));
  }

  private static void refuse(String what, Optional<String> newer) throws NewerFormatException {
    if (newer.isPresent()) {
      throw new NewerFormatException(what + " " + newer.get());
    }
  }

  private static String say(String found, String known) {
    return "was written by a newer release of Cairn, in "
        + found
        + "; this release reads "
        + known
        + ": run the newer release here";
  }
}
