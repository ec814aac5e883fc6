package io.cairn.process.security;

import io.cairn.process.threads.Repeated;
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
  private static final long LOOK_MILLIS = 2_000;

  private final Revocations revocations = new Revocations();
  private final WatchedFile<TokenList> tokens;

  private TokenFile(Path file, LongSupplier nanoClock) throws IOException {
    this.tokens = new WatchedFile<>(file, this::read, nanoClock);
  }

  private TokenList read(Path file) throws IOException {
    TokenList list = TokenList.read(file);
    revocations.addFrom(file);
    return list;
  }

  /**
   * Keeps the {@link Revocations} in a file in this directory, so that they outlive the process.
   */
  public Repeated.Running keepRevocationsIn(Path directory) throws IOException {
    Path file = directory.resolve("revoked-tokens");
    revocations.load(file);
    revocations.store(file);
    Runnable look =
        () -> {
          TokenList unused = tokens.current();
          revocations.store(file);
        };
    return new Repeated("store revoked tokens", look)
        .start("revocations", LOOK_MILLIS, LOOK_MILLIS);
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
    return new TokenFile(file, nanoClock);
  }

  Repeated.Running follow() {
    return tokens.follow();
  }

  /** Returns the owner of a valid token. Changes to the file take effect within a second. */
  public Optional<Principal> find(String presented) {
    return tokens
        .current()
        .find(presented, Instant.now())
        .filter(owner -> !revocations.includes(presented));
  }
}
