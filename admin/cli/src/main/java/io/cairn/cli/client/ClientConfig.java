package io.cairn.cli.client;

import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The user's configuration file for the CLI. A value from this file is used only if no option and
 * no environment variable sets it.
 *
 * @param addresses the entries of {@code coordinators: [HOST:PORT, ...]}, joined by commas
 * @param authorities the file with the certificate authorities that the coordinators' certificates
 *     are checked against
 * @param certificate the file with the client certificate
 * @param key the file with the private key of the client certificate
 * @param tokenFile the file with the user's token
 * @param requestTimeout how long to wait for a coordinator's response
 */
record ClientConfig(
    Optional<String> addresses,
    Optional<Path> authorities,
    Optional<Path> certificate,
    Optional<Path> key,
    Optional<Path> tokenFile,
    Optional<Duration> requestTimeout) {
  static final String VARIABLE = "CAIRN_CONFIG";

  /** The configuration that applies if there is no file. */
  static final ClientConfig NONE =
      new ClientConfig(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /**
   * Reads the file whose path is in the environment variable {@code CAIRN_CONFIG}. If the variable
   * is not set, reads the default file, which need not exist.
   *
   * @throws io.cairn.process.config.ConfigException if the file is invalid, or if the variable is
   *     set and its file is missing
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

  /** Returns the coordinators' addresses from the file, or an empty result if there is no file. */
  static Optional<String> coordinators(Map<String, String> environment, Path home) {
    return read(environment, home).addresses();
  }

  private static Optional<Duration> seconds(ConfigSection section, String key) {
    return section.has(key)
        ? Optional.of(Duration.ofSeconds(section.integer(key, 1, RequestTimeoutOption.MAX_SECONDS)))
        : Optional.empty();
  }

  /** Reads a path. A relative path is resolved against the directory of the configuration file. */
  private static Optional<Path> path(ConfigSection section, String key, Path file) {
    return section.has(key)
        ? Optional.of(file.toAbsolutePath().resolveSibling(section.path(key)))
        : Optional.empty();
  }

  /**
   * Returns the default location of the file, according to the XDG Base Directory Specification.
   */
  private static Path usual(Map<String, String> environment, Path home) {
    String configured = environment.getOrDefault("XDG_CONFIG_HOME", "");
    Path base = configured.isBlank() ? home.resolve(".config") : Path.of(configured);
    return base.resolve("cairn").resolve("config.yaml");
  }
}
