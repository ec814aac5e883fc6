package io.cairn.cli.operations;

import io.cairn.process.HostPort;
import io.cairn.process.security.Role;
import io.cairn.process.security.SharedSecret;
import io.cairn.process.security.StoredToken;
import io.cairn.process.security.Token;
import io.cairn.process.security.TokenList;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.CertificateAuthority.Validity;
import io.cairn.process.tls.PeerName;
import io.cairn.process.tls.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the configuration files, certificates, tokens and secrets for the machines of a new
 * cluster. The coordinators get the ids c1, c2 and so on, and the agents a1, a2 and so on.
 */
final class ClusterFiles {
  private static final int RAFT = 7101;
  private static final int SESSION = 7201;
  private static final int ADMIN = 7301;
  private static final int DATA = 7401;
  private static final int METRICS = 7501;

  /**
   * Certificates are backdated by this much, because the clocks of other machines may be behind.
   */
  private static final Duration EARLIER = Duration.ofHours(1);

  private static final Duration AUTHORITY = Duration.ofDays(3_650);
  private static final Duration CERTIFICATE = Duration.ofDays(365);

  private final Path directory;
  private final List<String> coordinators;
  private final List<String> agents;
  private final String store;
  private final CertificateAuthority authority =
      CertificateAuthority.create("cairn authority", validity(AUTHORITY));

  ClusterFiles(Path directory, List<String> coordinators, List<String> agents, String store) {
    this.directory = directory;
    this.coordinators = List.copyOf(coordinators);
    this.agents = List.copyOf(agents);
    this.store = store;
  }

  private static Validity validity(Duration length) {
    Instant now = Instant.now();
    return new Validity(now.minus(EARLIER), now.plus(length));
  }

  void write() throws IOException {
    Path kept = Files.createDirectories(directory.resolve("authority"));
    PemFiles.writeKey(kept.resolve("authority.key"), authority.self().keyPem());
    PemFiles.write(kept.resolve("authorities.pem"), authority.self().certificatePem());
    SharedSecret.create(kept.resolve("agent.secret"));
    String token = Token.create();
    StoredToken admin =
        StoredToken.made("admin", Role.ADMIN, token, Instant.now(), Optional.empty());
    // Prometheus sends a token when it reads an agent's metrics, and the jobs on that agent could
    // read the token. So agents accept only a separate token for metrics, which has just the viewer
    // role.
    String metricsToken = Token.create();
    StoredToken metrics =
        StoredToken.made("metrics", Role.VIEWER, metricsToken, Instant.now(), Optional.empty());
    TokenList.EMPTY.with(admin).with(metrics).write(kept.resolve(tokens(PeerName.COORDINATOR)));
    TokenList.EMPTY.with(metrics).write(kept.resolve(tokens(PeerName.AGENT)));

    Path client = Files.createDirectories(directory.resolve("client"));
    Files.copy(kept.resolve("authorities.pem"), client.resolve("authorities.pem"));
    PemFiles.writeKey(client.resolve("admin.token"), token + "\n");
    PemFiles.writeKey(client.resolve("metrics.token"), metricsToken + "\n");
    PemFiles.write(
        client.resolve("config.yaml"),
        """
        coordinators: [%s]
        authorities: authorities.pem
        tokenFile: admin.token
        """
            .formatted(addresses(ADMIN)));
    for (int i = 0; i < coordinators.size(); i++) {
      process(PeerName.COORDINATOR, "c" + (i + 1), coordinators.get(i), this::coordinator);
    }
    for (int i = 0; i < agents.size(); i++) {
      process(PeerName.AGENT, "a" + (i + 1), agents.get(i), this::agent);
    }
  }

  /** Returns the name of the file with the tokens that this kind of process accepts. */
  private static String tokens(String kind) {
    return kind.equals(PeerName.AGENT) ? "agent.tokens" : "tokens";
  }

  private interface Text {
    String of(String id, String host);
  }

  /**
   * Writes the files of one process into the output directory for the machine that will run the
   * process.
   */
  private void process(String kind, String id, String host, Text yaml) throws IOException {
    Path kept = directory.resolve("authority");
    Path machine = Files.createDirectories(directory.resolve("machines").resolve(host));
    for (String shared : List.of("authorities.pem", "agent.secret", tokens(kind))) {
      Files.copy(
          kept.resolve(shared),
          machine.resolve(shared),
          StandardCopyOption.REPLACE_EXISTING,
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    PemFiles.write(
        id, authority.issue(new PeerName(kind, id), List.of(host), validity(CERTIFICATE)), machine);
    String common =
        """
        blobStore: "%s"
        log: {format: dated}
        tls:
          certificate: /etc/cairn/%s.pem
          key: /etc/cairn/%s.key
          authorities: /etc/cairn/authorities.pem
        security: {tokens: /etc/cairn/%s, agentSecret: /etc/cairn/agent.secret}
        """
            .formatted(store, id, id, tokens(kind));
    PemFiles.write(
        machine.resolve(kind + ".yaml"),
        "id: " + id + "\ndataDir: /var/lib/cairn/" + id + "\n" + yaml.of(id, host) + common);
    Path units = machine.resolve("units");
    String before = Files.exists(units) ? Files.readString(units) : "";
    PemFiles.write(units, before + "cairn-" + kind + "\n");
  }

  private String coordinator(String id, String host) {
    String members =
        IntStream.range(0, coordinators.size())
            .mapToObj(
                i ->
                    "  - {id: c%d, raft: %s, session: %s, admin: %s}\n"
                        .formatted(
                            i + 1,
                            quoted(coordinators.get(i), RAFT),
                            quoted(coordinators.get(i), SESSION),
                            quoted(coordinators.get(i), ADMIN)))
            .collect(Collectors.joining());
    return "bootstrap: true\nmembers:\n"
        + members
        + "bind: {raft: %s, session: %s, admin: %s}\n"
            .formatted(everywhere(host, RAFT), everywhere(host, SESSION), everywhere(host, ADMIN));
  }

  private String agent(String id, String host) {
    return "data: {bind: %s, advertisedHost: \"%s\"}\ncoordinators: [%s]\nmetrics: {bind: %s}\n"
        .formatted(everywhere(host, DATA), host, addresses(SESSION), everywhere(host, METRICS));
  }

  private String addresses(int port) {
    List<String> all = new ArrayList<>();
    coordinators.forEach(host -> all.add(quoted(host, port)));
    return String.join(", ", all);
  }

  private static String quoted(String host, int port) {
    return '"' + HostPort.text(host, port) + '"';
  }

  /**
   * Returns the wildcard address, with which a process listens on all interfaces. Binding to the
   * host name would be wrong, because a machine's own name often resolves to an address that other
   * machines cannot reach.
   */
  private static String everywhere(String host, int port) {
    return quoted(host.indexOf(':') >= 0 ? "::" : "0.0.0.0", port);
  }
}
