package io.cairn.process.security;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A secret that several processes share. Each line of a {@link SecretFile} holds one such secret.
 * An attacker may see message authentication codes that were computed with the secret, so it must
 * be long enough to resist a brute-force search. {@link #toString} never reveals the secret.
 */
public final class SharedSecret {
  /**
   * The minimum length of a secret in characters. Even if it consists only of hexadecimal digits, a
   * secret of this length holds 128 bits. The secrets that {@code cairn token secret} creates hold
   * 256 bits.
   */
  public static final int MIN_LENGTH = 32;

  private static final int MAX_LENGTH = 1_024;

  /**
   * The maximum number of secrets in a file. Replacing a secret without downtime needs two, the old
   * one and the new one. Two more are tolerated.
   */
  private static final int MAX_SECRETS = 4;

  private static final Pattern WORD = Pattern.compile("[!-~]+");
  private static final Logger LOG = LoggerFactory.getLogger(SharedSecret.class);

  private final String text;

  private SharedSecret(String text) {
    this.text = text;
  }

  /**
   * Creates a secret from a text, ignoring surrounding white space.
   *
   * @throws IllegalArgumentException if the text is too short, too long, or not a single word of
   *     printable ASCII
   */
  public static SharedSecret of(String text) {
    String word = text.strip();
    if (word.length() < MIN_LENGTH || word.length() > MAX_LENGTH || !WORD.matcher(word).matches()) {
      throw new IllegalArgumentException(
          "a secret is one word of "
              + MIN_LENGTH
              + " to "
              + MAX_LENGTH
              + " printable ASCII characters; 'cairn token secret FILE' makes one");
    }
    return new SharedSecret(word);
  }

  /**
   * Reads a file with one secret per line, ignoring blank lines. It logs a warning if all users can
   * read the file.
   *
   * @return at least one secret
   * @throws IOException if the file is unusable. The message names the file and is meant for users.
   */
  static List<SharedSecret> readAll(Path file) throws IOException {
    try {
      if (Files.size(file) > 2 * MAX_SECRETS * MAX_LENGTH) {
        throw new IOException(file + ": is too large to be a secret file");
      }
      String text = Files.readString(file, StandardCharsets.UTF_8);
      List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
      if (lines.size() > MAX_SECRETS) {
        throw new IOException(
            file + ": holds " + lines.size() + " secrets, more than " + MAX_SECRETS);
      }
      List<SharedSecret> secrets =
          lines.isEmpty() ? List.of(of("")) : lines.stream().map(SharedSecret::of).toList();
      warnIfOpen(file);
      return secrets;
    } catch (NoSuchFileException e) {
      throw new IOException(file + ": does not exist; 'cairn token secret FILE' makes one", e);
    } catch (AccessDeniedException e) {
      throw new IOException(file + ": may not be read by this user", e);
    } catch (CharacterCodingException e) {
      throw new IOException(file + ": is not UTF-8 text", e);
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Creates a file with a new random secret. Only the file's owner can read it.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists. It is left unchanged.
   * @throws IOException if the file cannot be written
   */
  public static void create(Path file) throws IOException {
    byte[] text = (Token.create() + "\n").getBytes(StandardCharsets.US_ASCII);
    FileAttribute<?>[] owners =
        file.getFileSystem().supportedFileAttributeViews().contains("posix")
            ? new FileAttribute<?>[] {
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
            }
            : new FileAttribute<?>[0];
    try (SeekableByteChannel made =
        Files.newByteChannel(
            file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), owners)) {
      made.write(ByteBuffer.wrap(text));
    }
  }

  private static void warnIfOpen(Path file) throws IOException {
    try {
      if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
        LOG.warn(
            "{} holds a secret and is readable by every user; restrict it with chmod o-rwx", file);
      }
    } catch (UnsupportedOperationException e) {
      // This file system has no POSIX permissions.
    }
  }

  /** Returns whether the presented text equals this secret. It runs in constant time. */
  public boolean matches(String presented) {
    return MessageDigest.isEqual(Token.digest(text), Token.digest(presented));
  }

  /** Returns this secret as a key for message authentication codes. */
  public byte[] key() {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns this secret as plain text, for the header of an outgoing request. */
  public String reveal() {
    return text;
  }

  @Override
  public String toString() {
    return "a secret";
  }
}
