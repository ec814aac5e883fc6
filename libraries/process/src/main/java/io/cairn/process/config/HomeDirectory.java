package io.cairn.process.config;

import java.nio.file.Path;
import java.util.Map;

/**
 * Finds the home directory of the user who runs this process. As in a shell, the variable {@code
 * HOME} takes precedence over the user database, which is all that Java consults.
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
