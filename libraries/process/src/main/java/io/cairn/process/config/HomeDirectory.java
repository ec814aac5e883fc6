package io.cairn.process.config;

import java.nio.file.Path;
import java.util.Map;

/**
 * Finds the home directory of the user who runs this process. Java itself looks only in the
 * operating system's user database. This class prefers the environment variable {@code HOME}, as a
 * shell does.
 */
public final class HomeDirectory {
  private HomeDirectory() {}

  /** Returns the home directory. */
  public static Path path() {
    return of(System.getenv());
  }

  static Path of(Map<String, String> environment) {
    String named = environment.getOrDefault("HOME", "");
    return Path.of(named.isBlank() ? System.getProperty("user.home", "") : named);
  }
}
