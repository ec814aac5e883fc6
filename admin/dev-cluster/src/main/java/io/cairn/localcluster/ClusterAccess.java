package io.cairn.localcluster;

import io.cairn.process.security.Role;
import io.cairn.process.security.SharedSecret;
import io.cairn.process.security.StoredToken;
import io.cairn.process.security.Token;
import io.cairn.process.security.TokenList;
import io.cairn.process.tls.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;

/**
 * The tokens and shared secrets of one local cluster. For each {@link Role}, there is one user who
 * is named after that role. The tokens and secrets are stored in files in the cluster's directory.
 * An instance is thread-safe once it is created.
 */
public final class ClusterAccess {
  private final Path directory;
  private final Map<Role, String> tokens = new EnumMap<>(Role.class);

  private ClusterAccess(Path directory) {
    this.directory = directory;
  }

  static ClusterAccess create(Path directory) throws IOException {
    ClusterAccess access = new ClusterAccess(Files.createDirectories(directory));
    TokenList list = TokenList.EMPTY;
    for (Role role : Role.values()) {
      String token = Token.create();
      access.tokens.put(role, token);
      list = list.with(new StoredToken(role.word(), role, Token.hash(token), ""));
    }
    list.write(access.tokenFile());
    SharedSecret.create(access.agentSecret());
    SharedSecret.create(access.coordinatorSecret());
    return access;
  }

  /** Returns the token of the user with this role. */
  public String token(Role role) {
    return Objects.requireNonNull(tokens.get(role));
  }

  /**
   * Returns the file with the tokens' hashes. The cluster's processes notice a change to it within
   * a second.
   */
  public Path tokenFile() {
    return directory.resolve("tokens");
  }

  /** Returns the file with the secret by which coordinators and agents authenticate each other. */
  public Path agentSecret() {
    return directory.resolve("agent.secret");
  }

  private Path coordinatorSecret() {
    return directory.resolve("coordinator.secret");
  }

  /** Returns the {@code security} section of the configuration for this kind of process. */
  String section(String kind) {
    String section =
        "security:\n  tokens: %s\n  agentSecret: %s\n"
            .formatted(
                NodeConfigs.quoted(tokenFile().toString()),
                NodeConfigs.quoted(agentSecret().toString()));
    return kind.equals(PeerName.COORDINATOR)
        ? section
            + "  coordinatorSecret: %s\n"
                .formatted(NodeConfigs.quoted(coordinatorSecret().toString()))
        : section;
  }
}
