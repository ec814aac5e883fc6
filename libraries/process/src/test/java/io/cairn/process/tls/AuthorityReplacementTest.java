package io.cairn.process.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.tls.CertificateAuthority.Issued;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/security.md: after none of them is anybody left out. */
@Tag("slow")
class AuthorityReplacementTest {
  private static final List<PeerName> PEERS = List.of(TestCertificates.C1, TestCertificates.A1);

  @TempDir private Path directory;
  private final CertificateAuthority old =
      CertificateAuthority.create("old", TestCertificates.valid());
  private final CertificateAuthority next =
      CertificateAuthority.create("next", TestCertificates.valid());

  private Path file(PeerName peer, String kind) {
    return directory.resolve(peer.id() + "." + kind);
  }

  private void trust(PeerName peer, CertificateAuthority... authorities) throws IOException {
    StringBuilder pem = new StringBuilder();
    for (CertificateAuthority authority : authorities) {
      pem.append(authority.self().certificatePem());
    }
    Files.writeString(file(peer, "authorities"), pem);
  }

  private void certify(PeerName peer, CertificateAuthority by) throws IOException {
    Issued issued = by.issue(peer, TestCertificates.LOOPBACK, TestCertificates.valid());
    Files.writeString(file(peer, "pem"), issued.certificatePem());
    Files.writeString(file(peer, "key"), issued.keyPem());
  }

  private interface Step {
    void at(PeerName peer) throws IOException;
  }

  @Test
  void itIsReplacedMachineByMachineWhileAllTalk() throws Exception {
    Tls[] processes = new Tls[PEERS.size()];
    for (int i = 0; i < processes.length; i++) {
      PeerName peer = PEERS.get(i);
      trust(peer, old);
      certify(peer, old);
      processes[i] =
          Tls.open(
              new TlsSettings(
                  file(peer, "pem"),
                  file(peer, "key"),
                  file(peer, "authorities"),
                  peer,
                  TestCertificates.LOOPBACK));
    }
    List<Step> steps =
        List.of(
            peer -> trust(peer, old, next), peer -> certify(peer, next), peer -> trust(peer, next));
    for (Step step : steps) {
      for (int i = 0; i < processes.length; i++) {
        step.at(PEERS.get(i));
        processes[i].look(Instant.now());
        SSLEngine server = processes[0].serverEngine(Peers.AGENTS);
        SSLEngine client = processes[1].clientEngine(Peers.COORDINATORS, "localhost", 7201);
        Rehearsal.handshake(client, server);
        assertEquals("TLSv1.3", server.getSession().getProtocol());
      }
    }
  }
}
