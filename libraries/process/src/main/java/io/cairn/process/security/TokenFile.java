package io.cairn.process.security;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Looks up bearer tokens in the file that lists the valid ones. The file is {@linkplain WatchedFile
 * reloaded} when it changes. This class is thread-safe.
 */
public final class TokenFile {
  private final WatchedFile<TokenList> tokens;

  private TokenFile(WatchedFile<TokenList> tokens) {
    this.tokens = tokens;
  }

  /**
   * Reads a file and starts watching it.
   *
   * @throws IOException if the file is unusable. The message names the file and is meant for users.
   */
  public static TokenFile open(Path file) throws IOException {
    return open(file, System::nanoTime);
  }

  static TokenFile open(Path file, LongSupplier nanoClock) throws IOException {
    return new TokenFile(new WatchedFile<>(file, TokenList::read, nanoClock));
  }

  /** Returns the owner of a valid token. Changes to the file take effect within a second. */
  public Optional<Principal> find(String presented) {
    return tokens.current().find(presented, Instant.now());
  }
}
