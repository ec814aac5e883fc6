package io.cairn.process.security;

import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.threads.Repeated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings from the section {@code security} of a configuration file. They include the content
 * of the token and secret files that the section names. Without that section, authentication is
 * off.
 *
 * @param tokens the tokens of users and scripts
 * @param agentSecret the secret that authenticates the connections of agents, which are the
 *     processes that run tasks. It is used both between an agent and a coordinator and between two
 *     agents.
 * @param coordinatorSecret the secret that authenticates coordinators to each other on the admin
 *     port
 * @param certificates the roles granted to client certificates
 * @param openMetrics whether metrics are served without authentication
 * @param allowInsecure whether the process may listen on addresses other than loopback even if TLS
 *     or authentication is missing
 * @param hostNames the names to which a server on loopback answers without authentication
 */
public record SecuritySettings(
    Optional<TokenFile> tokens,
    Optional<SecretFile> agentSecret,
    Optional<SecretFile> coordinatorSecret,
    CertificateGrants certificates,
    boolean openMetrics,
    boolean allowInsecure,
    HostNames hostNames) {

  private static final String SECTION = "security";
  private static final String TLS = "tls";

  /** The kind of process, which determines the keys that the section may contain. */
  public enum Kind {
    /** A coordinator's section may contain all configuration keys. */
    COORDINATOR,
    /**
     * An agent's section may contain neither {@code coordinatorSecret} nor {@code certificates}.
     */
    AGENT
  }

  /**
   * Returns settings without authentication. With these settings, a process may listen only on
   * loopback.
   */
  public static SecuritySettings none() {
    return new SecuritySettings(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        CertificateGrants.none(),
        false,
        false,
        HostNames.LOOPBACK);
  }

  /**
   * Reads the section, or returns {@link #none} if it is absent.
   *
   * @param top the top-level section of the file
   * @throws ConfigException if a value is invalid or names an unusable file
   */
  public static SecuritySettings read(ConfigSection top, Kind kind) {
    return top.sectionIfPresent(SECTION)
        .map(section -> readSection(section, kind, top.has(TLS)))
        .orElseGet(SecuritySettings::none);
  }

  private static SecuritySettings readSection(ConfigSection section, Kind kind, boolean tls) {
    CertificateGrants certificates;
    try {
      certificates =
          kind == Kind.COORDINATOR
              ? CertificateGrants.of(section.textMap("certificates"))
              : CertificateGrants.none();
    } catch (IllegalArgumentException e) {
      throw section.invalid("certificates", String.valueOf(e.getMessage()));
    }
    Optional<TokenFile> tokens = read(section, "tokens", TokenFile::open);
    Optional<SecretFile> coordinators =
        kind == Kind.COORDINATOR
            ? read(section, "coordinatorSecret", SecretFile::open)
            : Optional.empty();
    Optional<SecretFile> agents = read(section, "agentSecret", SecretFile::open);
    boolean people = tokens.isPresent() || asksPeople(certificates);
    if (kind == Kind.COORDINATOR
        && people
        && !tls // With TLS, coordinators are identified by their certificates.
        && coordinators.isEmpty()
        && !certificates.names(CertificateGrants.COORDINATOR)) {
      throw section.invalid(
          "coordinatorSecret",
          "is missing: coordinators need this secret to forward commands to the leader"
              + " ('cairn token secret FILE' makes one; use the same file on all coordinators)");
    }
    return new SecuritySettings(
        tokens,
        agents,
        coordinators,
        certificates,
        section.bool("openMetrics", false),
        section.bool("allowInsecure", false),
        new HostNames(section.has("hostNames") ? section.texts("hostNames") : List.of()));
  }

  private static boolean asksPeople(CertificateGrants certificates) {
    for (Role role : Role.values()) {
      if (certificates.names(role.word())) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether users and scripts must authenticate. */
  public boolean asksPeople() {
    return tokens.isPresent() || asksPeople(certificates);
  }

  /** Returns whether agents must prove that they know the shared secret. */
  public boolean asksAgents() {
    return agentSecret.isPresent();
  }

  /** Returns the {@link Authentication} that checks requests from users and scripts. */
  public Authentication authentication() {
    @Nullable TokenFile file = tokens.orElse(null);
    return asksPeople()
        ? Authentication.by(file, coordinatorSecret.orElse(null), certificates)
        : Authentication.off(hostNames);
  }

  /** Returns the {@link Authentication} that checks requests to read the metrics. */
  public Authentication metricsAuthentication() {
    return openMetrics ? Authentication.off(hostNames) : authentication();
  }

  /** Reloads the tokens and secrets in the background, so that checking one never reads a file. */
  public Repeated.Running followFiles() {
    List<Repeated.Running> threads = new ArrayList<>();
    tokens.map(TokenFile::follow).ifPresent(threads::add);
    agentSecret.map(SecretFile::follow).ifPresent(threads::add);
    coordinatorSecret.map(SecretFile::follow).ifPresent(threads::add);
    return () -> threads.forEach(Repeated.Running::close);
  }

  private interface Reader<T> {
    T read(Path file) throws IOException;
  }

  private static <T> Optional<T> read(ConfigSection section, String key, Reader<T> reader) {
    if (!section.has(key)) {
      return Optional.empty();
    }
    Path file = section.path(key);
    try {
      return Optional.of(reader.read(file));
    } catch (IOException e) {
      throw section.invalid(key, String.valueOf(e.getMessage()));
    }
  }
}
