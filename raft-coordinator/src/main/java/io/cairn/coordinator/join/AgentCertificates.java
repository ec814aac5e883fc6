package io.cairn.coordinator.join;

import io.cairn.coordinator.state.value.AgentId;
import io.cairn.process.tls.Issuer;
import io.cairn.process.tls.PeerName;
import java.io.IOException;
import java.security.PublicKey;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues an agent's certificate to the pod that a token is bound to. The names in the certificate
 * come from Kubernetes and from the configuration, and never from the request. Only one thread at a
 * time may use this class, and it blocks.
 */
public final class AgentCertificates {
  private static final Logger log = LoggerFactory.getLogger(AgentCertificates.class);

  private final Issuer issuer;
  private final JoinSettings settings;
  private final TokenReviews reviews;

  /** The reason why a pod gets no certificate. The message is a cause, a colon and a remedy. */
  public static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean known;

    RefusedException(String why, boolean known) {
      super(why);
      this.known = known;
    }

    /** Returns whether the request has come from a pod in the agents' namespace. */
    public boolean isFromNamespace() {
      return known;
    }
  }

  public AgentCertificates(Issuer issuer, JoinSettings settings) {
    this.issuer = issuer;
    this.settings = settings;
    this.reviews = new TokenReviews(settings);
  }

  /**
   * Returns the certificate for an agent's key, in PEM format.
   *
   * @throws IOException if the request cannot be decided now
   */
  public String certify(AgentId agent, PublicKey key, String token)
      throws RefusedException, IOException, InterruptedException {
    TokenReviews.Owner owner =
        reviews
            .review(token)
            .orElseThrow(
                () ->
                    new RefusedException(
                        "Kubernetes does not accept its token: give it a projected token with the"
                            + " audience "
                            + settings.audience(),
                        false));
    if (!settings.admits(owner.user())) {
      throw new RefusedException(
          "its token belongs to %s: run it as the service account %s"
              .formatted(owner.user(), settings.serviceAccount()),
          owner.user().startsWith(settings.userPrefix()));
    }
    if (!owner.pod().equals(agent.value())) {
      throw new RefusedException(
          "its token is bound to %s: use the name of the pod as the agent's id"
              .formatted(owner.pod().isEmpty() ? "no pod" : "the pod " + owner.pod()),
          true);
    }
    // The domain itself is the name by which Prometheus verifies any agent. Agents are not fooled
    // by it, because they also check the id of their peer.
    List<String> hosts =
        settings.domains().stream()
            .flatMap(domain -> Stream.of(owner.pod() + "." + domain, domain))
            .toList();
    String pem =
        issuer.certify(new PeerName(PeerName.AGENT, owner.pod()), key, hosts, Instant.now());
    log.info("issued a certificate to the agent {}", agent);
    return pem;
  }
}
