package io.cairn.coordinator.app;

import io.cairn.coordinator.join.AgentCertificates;
import io.cairn.coordinator.join.JoinSettings;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.tls.CertificateRenewal;
import io.cairn.process.tls.Issuer;
import io.cairn.process.tls.TlsSettings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The section {@code certificates} of a coordinator's configuration. With it, the coordinator
 * issues its own certificate, and those of agents.
 *
 * @param hosts the names in its certificate besides those in {@code members}
 * @param agents which pods get certificates; empty if none does
 */
record OwnAuthority(Issuer issuer, List<String> hosts, Optional<JoinSettings> agents) {
  static Optional<OwnAuthority> read(ConfigSection top) {
    return top.sectionIfPresent(CertificateRenewal.SECTION).map(OwnAuthority::readSection);
  }

  private static OwnAuthority readSection(ConfigSection section) {
    List<String> hosts = section.has("hosts") ? section.texts("hosts") : List.of();
    try {
      Issuer.checkHosts(hosts);
    } catch (IllegalArgumentException e) {
      throw section.invalid("hosts", String.valueOf(e.getMessage()));
    }
    return new OwnAuthority(
        Issuer.read(section), hosts, section.sectionIfPresent("agents").map(JoinSettings::read));
  }

  /** Writes this coordinator's certificate files, unless they are usable. */
  CertificateRenewal obtain(TlsSettings tls) throws InterruptedException {
    List<String> all = Stream.concat(tls.hosts().stream(), hosts.stream()).distinct().toList();
    return CertificateRenewal.obtain(
        tls, key -> issuer.certify(tls.self(), key, all, Instant.now()));
  }

  Optional<AgentCertificates> forAgents() {
    return agents.map(settings -> new AgentCertificates(issuer, settings));
  }
}
