package io.cairn.process.security;

import io.cairn.process.threads.Repeated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The shared secrets with which processes authenticate each other. They are read from a file with
 * one secret per line, which is {@linkplain WatchedFile reloaded} when it changes. A process
 * presents the first secret to its peers, but accepts any of the secrets from them. A secret can
 * therefore be rotated without downtime. This class is thread-safe.
 */
public final class SecretFile {
  private final Supplier<List<SharedSecret>> secrets;
  private final Supplier<Repeated.Running> follower;

  private SecretFile(Supplier<List<SharedSecret>> secrets, Supplier<Repeated.Running> follower) {
    this.secrets = secrets;
    this.follower = follower;
  }

  /**
   * Reads a file and starts watching it.
   *
   * @throws IOException if the file is unusable. The message names the file and is meant for users.
   */
  public static SecretFile open(Path file) throws IOException {
    return open(file, System::nanoTime);
  }

  static SecretFile open(Path file, LongSupplier nanoClock) throws IOException {
    WatchedFile<List<SharedSecret>> watched =
        new WatchedFile<>(file, SharedSecret::readAll, nanoClock);
    return new SecretFile(watched::current, watched::follow);
  }

  /** Returns an instance with one fixed secret. */
  public static SecretFile of(SharedSecret secret) {
    return new SecretFile(() -> List.of(secret), () -> () -> {});
  }

  Repeated.Running follow() {
    return follower.get();
  }

  /** Returns whether the presented text equals any of the secrets. It runs in constant time. */
  public boolean matches(String presented) {
    boolean found = false;
    for (SharedSecret secret : secrets.get()) {
      found |= secret.matches(presented);
    }
    return found;
  }

  /** Returns the first secret as plain text, for the header of an outgoing request. */
  public String reveal() {
    return secrets.get().get(0).reveal();
  }

  /**
   * Returns the secrets as keys for message authentication codes. This process signs with the first
   * key.
   */
  public List<byte[]> keys() {
    return secrets.get().stream().map(SharedSecret::key).toList();
  }

  @Override
  public String toString() {
    return "secrets";
  }
}
