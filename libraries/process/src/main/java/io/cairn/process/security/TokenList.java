package io.cairn.process.security;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The immutable content of a token file. The file has one token per line. Blank lines and lines
 * that begin with {@code #} are ignored.
 *
 * @param tokens at most {@value #MAX_TOKENS} tokens. Several of them may have the same name.
 */
public record TokenList(List<StoredToken> tokens) {
  /** The maximum number of tokens. Each needs about 150 bytes and one comparison per request. */
  public static final int MAX_TOKENS = 1_000;

  /** The list without tokens. */
  public static final TokenList EMPTY = new TokenList(List.of());

  private static final long MAX_BYTES = 1 << 20;
  private static final String HEADING =
      "# Tokens of people and scripts: NAME ROLE sha256:HASH CREATED. Made by 'cairn token'.\n";

  /** Copies the list and checks its size. */
  public TokenList {
    tokens = List.copyOf(tokens);
    if (tokens.size() > MAX_TOKENS) {
      throw new IllegalArgumentException(
          tokens.size() + " tokens, but the maximum is " + MAX_TOKENS + ": revoke some");
    }
  }

  /**
   * Reads a token file.
   *
   * @throws IOException if the file is unusable. The message names the file and the faulty line.
   */
  public static TokenList read(Path file) throws IOException {
    String text;
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new IOException(file + ": is larger than 1 MiB; is it a token file?");
      }
      text = Files.readString(file, StandardCharsets.UTF_8);
    } catch (NoSuchFileException e) {
      throw new IOException(file + ": does not exist; 'cairn token create' makes it", e);
    } catch (AccessDeniedException e) {
      throw new IOException(file + ": may not be read by this user", e);
    } catch (CharacterCodingException e) {
      throw new IOException(file + ": is not UTF-8 text", e);
    }
    List<StoredToken> tokens = new ArrayList<>();
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      if (!line.isBlank() && !line.strip().startsWith("#")) {
        try {
          tokens.add(StoredToken.parse(line));
        } catch (IllegalArgumentException e) {
          throw new IOException(file + ":" + number + ": " + e.getMessage(), e);
        }
      }
    }
    try {
      return new TokenList(tokens);
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Replaces the file atomically. A new file is readable only by its owner. An existing file keeps
   * its owner, group and permissions, so that the coordinator can still read it.
   */
  public void write(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IOException(file + ": is not a file");
    }
    String text =
        tokens.stream()
            .map(token -> token.line() + "\n")
            .collect(Collectors.joining("", HEADING, ""));
    // A temporary file is created readable only by its owner.
    Path made = Files.createTempFile(directory, ".tokens", ".new");
    try {
      Files.writeString(made, text);
      if (Files.exists(file) && Files.getFileStore(file).supportsFileAttributeView("posix")) {
        keepRights(file, made);
      }
      Files.move(made, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(made);
    }
  }

  private static void keepRights(Path file, Path made) throws IOException {
    PosixFileAttributes before = Files.readAttributes(file, PosixFileAttributes.class);
    PosixFileAttributes now = Files.readAttributes(made, PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(made, PosixFileAttributeView.class);
    if (!now.group().equals(before.group())) {
      view.setGroup(before.group());
    }
    view.setPermissions(before.permissions());
    if (!now.owner().equals(before.owner())) {
      view.setOwner(before.owner());
    }
  }

  /** Returns a copy with the given token added. */
  public TokenList with(StoredToken token) {
    List<StoredToken> more = new ArrayList<>(tokens);
    more.add(token);
    return new TokenList(more);
  }

  /**
   * Returns a copy with some tokens removed. A token is removed if it has the given name and its
   * hash begins with {@code id}. If the id is empty, all tokens with that name are removed.
   */
  public TokenList without(String name, String id) {
    return new TokenList(
        tokens.stream()
            .filter(token -> !token.name().equals(name) || !token.hash().startsWith(id))
            .toList());
  }

  /**
   * Returns the owner of a token, or empty if the token is unknown or has expired. To prevent
   * timing attacks, it compares the token with every entry in constant time.
   *
   * @param presented the text that the client sent, of any length
   */
  public Optional<Principal> find(String presented, Instant now) {
    byte[] digest = Token.digest(presented);
    StoredToken found = null;
    for (StoredToken token : tokens) {
      if (MessageDigest.isEqual(token.digest(), digest)) {
        found = token;
      }
    }
    return Optional.ofNullable(found)
        .filter(token -> token.isValid(now))
        .map(token -> Principal.person(token.name(), token.grant()));
  }
}
