package io.cairn.process.security;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One line of a token file, in the form {@code NAME ROLE[:POOLS] sha256:HASH [CREATED[--ENDS]]}.
 * CREATED is the time at which the token was created, and ENDS is the time at which it expires.
 * Release 0.2.0 can read a line with ENDS too, but it does not enforce the expiry time.
 *
 * @param hash the token's SHA-256 hash, as 64 hexadecimal digits
 * @param times the creation time in ISO 8601, optionally followed by two hyphens and the expiry
 *     time. It is empty if the line has no times.
 */
public record StoredToken(String name, Grant grant, String hash, String times) {
  private static final String UNTIL = "--";
  private static final String ALGORITHM = "sha256:";
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
  private static final Pattern TIMES = Pattern.compile("[0-9TZ:.+-]{0,40}");
  private static final int ID_DIGITS = 8;

  /** Checks the format of each field. */
  public StoredToken {
    if (!Principal.NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "'"
              + name
              + "' is not a valid name: use 1 to 64 characters from A-Z a-z 0-9 . _ @ -,"
              + " starting with a letter or digit");
    }
    if (!HASH.matcher(hash).matches()) {
      throw new IllegalArgumentException(
          "the hash should be sha256: followed by 64 hexadecimal digits (0-9 a-f)");
    }
    if (!TIMES.matcher(times).matches() || (times.contains(UNTIL) && end(times) == null)) {
      throw new IllegalArgumentException("the fourth word should be a time, or CREATED--ENDS");
    }
  }

  /** Creates the entry of a token that is not limited to pools. */
  public StoredToken(String name, Role role, String hash, String times) {
    this(name, Grant.of(role), hash, times);
  }

  /**
   * Returns the entry for a newly created token. The token expires after the duration {@code
   * valid}, or never if that duration is empty.
   */
  public static StoredToken made(
      String name, Role role, String token, Instant now, Optional<Duration> valid) {
    String made = now.truncatedTo(ChronoUnit.SECONDS).toString();
    String end =
        valid
            .map(now::plus)
            .map(at -> UNTIL + at.truncatedTo(ChronoUnit.MINUTES).atOffset(ZoneOffset.UTC))
            .orElse("");
    return new StoredToken(name, role, Token.hash(token), made + end);
  }

  /** Returns a copy that counts only in these pools, or in all pools if the list is empty. */
  public StoredToken limitedTo(List<String> pools) {
    return new StoredToken(name, new Grant(grant.role(), pools), hash, times);
  }

  private static @Nullable Instant end(String times) {
    try {
      return OffsetDateTime.parse(times.substring(times.indexOf(UNTIL) + UNTIL.length()))
          .toInstant();
    } catch (DateTimeParseException e) {
      return null;
    }
  }

  /** Returns the creation time for display, or an empty string if it is unknown. */
  public String created() {
    return times.split(UNTIL, 2)[0];
  }

  /** Returns the expiry time, or empty if the token is valid until it is revoked. */
  public Optional<Instant> ends() {
    return times.contains(UNTIL) ? Optional.ofNullable(end(times)) : Optional.empty();
  }

  boolean isValid(Instant now) {
    return ends().map(now::isBefore).orElse(true);
  }

  /**
   * Parses a line. Error messages avoid quoting the line, because someone might have put the token
   * itself there instead of its hash.
   */
  static StoredToken parse(String line) {
    String[] words = line.strip().split("\\s+", -1);
    if (words.length < 3 || words.length > 4) {
      throw new IllegalArgumentException("should be NAME ROLE sha256:HASH [CREATED]");
    }
    Optional<Grant> grant = Grant.parse(words[1]);
    if (grant.isEmpty()) {
      throw new IllegalArgumentException(
          "the second word should be viewer, operator or admin, or ROLE:POOL,POOL");
    }
    if (!words[2].startsWith(ALGORITHM)) {
      throw new IllegalArgumentException("the third word should begin with " + ALGORITHM);
    }
    return new StoredToken(
        words[0],
        grant.get(),
        words[2].substring(ALGORITHM.length()),
        words.length == 4 ? words[3] : "");
  }

  /** Returns the first digits of the hash, which distinguish tokens with the same name. */
  public String id() {
    return hash.substring(0, ID_DIGITS);
  }

  /** Returns this entry as a line for the token file. */
  public String line() {
    String line = name + " " + grant.word() + " " + ALGORITHM + hash;
    return times.isEmpty() ? line : line + " " + times;
  }

  byte[] digest() {
    return HexFormat.of().parseHex(hash);
  }
}
