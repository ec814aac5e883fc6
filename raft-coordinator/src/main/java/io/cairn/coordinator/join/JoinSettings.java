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
 * @param audience the audience that their tokens must have, which keeps other services from using a
 *     token that they have received
 * @param domains each agent's certificate names its pod in each of these domains
 * @param apiServer the address of Kubernetes' API
 * @param ownAccount the directory with this coordinator's own {@code token} and {@code ca.crt}
 */
public record JoinSettings(
    String namespace,
    String serviceAccount,
    String audience,
    List<String> domains,
    HostPort apiServer,
    Path ownAccount) {
  private static final HostPort IN_CLUSTER = new HostPort("kubernetes.default.svc", 443);
  private static final Path MOUNTED = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");

  /** Copies the list. */
  public JoinSettings {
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
        section.text("audience"),
        domains,
        section.has("apiServer") ? section.hostPort("apiServer") : IN_CLUSTER,
        section.has("ownAccount") ? section.path("ownAccount") : MOUNTED);
  }

  /** Returns the name by which Kubernetes knows the agents' service account. */
  String user() {
    return "system:serviceaccount:" + namespace + ":" + serviceAccount;
  }
}
