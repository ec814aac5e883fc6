package io.cairn.coordinator.join;

import io.cairn.process.HostPort;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.tls.Issuer;
import java.nio.file.Path;
import java.util.List;

/**
 * The section {@code certificates.agents} of a coordinator's configuration, which says which pods
 * may become agents.
 *
 * @param namespace the namespace of the agents' pods
 * @param serviceAccount the service account of those pods
 * @param otherServiceAccounts further accounts, in whose names a final {@code *} matches any ending
 * @param audience the audience that their tokens must have, which keeps other services from using a
 *     token that they have received
 * @param domains each agent's certificate names its pod in each of these domains
 * @param apiServer the address of Kubernetes' API
 * @param ownAccount the directory with this coordinator's own {@code token} and {@code ca.crt}
 */
public record JoinSettings(
    String namespace,
    String serviceAccount,
    List<String> otherServiceAccounts,
    String audience,
    List<String> domains,
    HostPort apiServer,
    Path ownAccount) {
  private static final HostPort IN_CLUSTER = new HostPort("kubernetes.default.svc", 443);
  private static final Path MOUNTED = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

  /** Copies the lists. */
  public JoinSettings {
    otherServiceAccounts = List.copyOf(otherServiceAccounts);
    domains = List.copyOf(domains);
  }

  /** Reads the section. */
  public static JoinSettings read(ConfigSection section) {
    List<String> domains = section.texts("domains");
    try {
      Issuer.checkHosts(domains.stream().map(domain -> "pod." + domain).toList());
    } catch (IllegalArgumentException e) {
      throw section.invalid("domains", String.valueOf(e.getMessage()));
    }
    return new JoinSettings(
        section.text("namespace"),
        section.text("serviceAccount"),
        section.has("otherServiceAccounts") ? section.texts("otherServiceAccounts") : List.of(),
        section.text("audience"),
        domains,
        section.has("apiServer") ? section.hostPort("apiServer") : IN_CLUSTER,
        section.has("ownAccount") ? section.path("ownAccount") : MOUNTED);
  }

  /** Returns how Kubernetes begins the user name of each service account in the namespace. */
  String userPrefix() {
    return "system:serviceaccount:" + namespace + ":";
  }

  /** Returns whether the pods of this user of Kubernetes may become agents. */
  boolean admits(String user) {
    return user.equals(userPrefix() + serviceAccount)
        || otherServiceAccounts.stream().anyMatch(account -> matches(userPrefix() + account, user));
  }

  private static boolean matches(String pattern, String user) {
    return pattern.endsWith("*")
        ? user.startsWith(pattern.substring(0, pattern.length() - 1))
        : user.equals(pattern);
  }
}
