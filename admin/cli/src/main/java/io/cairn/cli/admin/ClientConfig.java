package io.cairn.cli.admin;

import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The file of a person who looks after one cluster. What it says counts where neither an option nor
 * a variable says it.
 *
 * @param addresses {@code coordinators: [HOST:PORT, ...]}, joined by commas
 * @param authorities whose certificates of coordinators count
 * @param certificate what is shown to them
 * @param key of the certificate
 * @param tokenFile holds the person's token
 * @param requestTimeout how long a coordinator's answer is waited for
 */
record ClientConfig(
    Optional<String> addresses,
    Optional<Path> authorities,
    Optional<Path> certificate,
    Optional<Path> key,
    Optional<Path> tokenFile,
    Optional<Duration> requestTimeout) {
  static final String VARIABLE = "CAIRN_CONFIG";

  /** What is not in the file, when there is none. */
  static final ClientConfig NONE =
      new ClientConfig(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /**
   * Reads it.
   *
   * @throws io.cairn.process.config.ConfigException when it is there, or named, and cannot be used
   */
  static ClientConfig read(Map<String, String> environment, Path home) {
    String named = environment.getOrDefault(VARIABLE, "");
    Path file = named.isBlank() ? usual(environment, home) : Path.of(named);
    if (named.isBlank() && !Files.exists(file)) {
      return NONE;
    }
    ConfigSection section = ConfigFile.read(file);
    ClientConfig config =
        new ClientConfig(
            Optional.of(String.join(",", section.texts("coordinators"))),
            path(section, "authorities", file),
            path(section, "certificate", file),
            path(section, "key", file),
            path(section, "tokenFile", file),
            seconds(section, "requestTimeoutSeconds"));
    section.rejectUnknownKeys();
    return config;
  }

  /** Its coordinators, empty when there is no file. */
  static Optional<String> coordinators(Map<String, String> environment, Path home) {
    return read(environment, home).addresses();
  }

  private static Optional<Duration> seconds(ConfigSection section, String key) {
    return section.has(key)
        ? Optional.of(Duration.ofSeconds(section.integer(key, 1, RequestTimeoutOption.MAX_SECONDS)))
        : Optional.empty();
  }

  /** Relative ones are beside the file. */
  private static Optional<Path> path(ConfigSection section, String key, Path file) {
    return section.has(key)
        ? Optional.of(file.toAbsolutePath().resolveSibling(section.path(key)))
        : Optional.empty();
  }

  /** As the XDG base directory specification says. */
  private static Path usual(Map<String, String> environment, Path home) {
    String configured = environment.getOrDefault("XDG_CONFIG_HOME", "");
    Path base = configured.isBlank() ? home.resolve(".config") : Path.of(configured);
    return base.resolve("cairn").resolve("config.yaml");
  }
}
