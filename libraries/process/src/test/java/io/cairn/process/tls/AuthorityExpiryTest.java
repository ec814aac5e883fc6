package io.cairn.process.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.tls.CertificateAuthority.Validity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which expiry is watched while several authorities are trusted. */
class AuthorityExpiryTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private static Validity days(int days) {
    return new Validity(NOW, NOW.plus(Duration.ofDays(days)));
  }

  private static X509Certificate own(CertificateAuthority authority) throws Exception {
    return Credentials.parse(Pem.blocks(authority.self().certificatePem()).get(0).content());
  }

  @Test
  void onlyTheAuthorityThatHasSignedTheCertificateCounts() throws Exception {
    CertificateAuthority old = CertificateAuthority.create("same name", days(10));
    CertificateAuthority fresh = CertificateAuthority.create("same name", days(100));
    List<X509Certificate> both = List.of(own(old), own(fresh));
    for (CertificateAuthority signer : List.of(old, fresh)) {
      X509Certificate issued =
          signer.certify(
              new PeerName(PeerName.AGENT, "a1"),
              CertificateAuthority.newKey().getPublic(),
              List.of("localhost"),
              days(5));
      assertEquals(
          NOW.plus(Duration.ofDays(signer.equals(old) ? 10 : 100)),
          new Credentials(List.of(issued), null, both).authorityExpires());
    }
  }
}
