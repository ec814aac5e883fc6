package io.cairn.process.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class CertificateRenewalTest {
  private static final PeerName AGENT = new PeerName(PeerName.AGENT, "agent-0");
  private static final List<String> HOSTS = List.of("agent-0.agent");

  @TempDir Path directory;

  private final Instant now = Instant.now();
  private PeerName named = AGENT;
  private boolean down;

  private Path file(String name) {
    return directory.resolve(name);
  }

  private String openssl(String words) throws Exception {
    return Launch.of(("openssl " + words).split(" ", -1))
        .in(directory)
        .run(Duration.ofMinutes(1))
        .requireSuccess();
  }

  /** Lets OpenSSL make the authority, with a key in the format that this command writes. */
  private CertificateRenewal obtain(String keyCommand) throws Exception {
    openssl(keyCommand);
    openssl("req -x509 -new -key ca.key -subj /CN=other -days 400 -out ca.crt");
    Issuer issuer = new Issuer(file("ca.crt"), file("ca.key"), Duration.ofDays(30));
    return CertificateRenewal.obtain(
        settings(),
        key -> {
          if (down) {
            throw new IOException("no connection");
          }
          return issuer.certify(named, key, HOSTS, Instant.now());
        });
  }

  private TlsSettings settings() {
    return new TlsSettings(file("own/tls.crt"), file("own/tls.key"), file("ca.crt"), AGENT, HOSTS);
  }

  private String key() throws IOException {
    return Files.readString(file("own/tls.key"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "genrsa -traditional -out ca.key 2048",
        "genrsa -out ca.key 2048",
        "ecparam -genkey -name prime256v1 -out ca.key",
        "ecparam -genkey -name secp384r1 -noout -out ca.key"
      })
  void openSslAcceptsACertificateFromAnAuthorityThatItHasMade(String keyCommand) throws Exception {
    var unused = obtain(keyCommand);

    assertEquals(
        "own/tls.crt: OK",
        openssl("verify -CAfile ca.crt -verify_hostname agent-0.agent own/tls.crt").strip());
    Tls.open(settings()).close();
  }

  @Test
  void theKeyIsReplacedAfterAThirdOfTheLifetimeOrWhenAFileIsGone() throws Exception {
    CertificateRenewal renewal = obtain("ecparam -genkey -name prime256v1 -out ca.key");
    String first = key();
    assertTrue(renewal.renewIfDue(now.plus(Duration.ofDays(9))));
    assertEquals(first, key());

    assertTrue(renewal.renewIfDue(now.plus(Duration.ofDays(11))));
    String second = key();
    assertNotEquals(first, second);

    Files.delete(file("own/tls.crt"));
    assertTrue(renewal.renewIfDue(Instant.now()));
    assertNotEquals(second, key());
  }

  @Test
  void aGoodCertificateStaysWhileTheSourceIsDownOrGivesAWrongOne() throws Exception {
    CertificateRenewal renewal = obtain("ecparam -genkey -name prime256v1 -out ca.key");
    String first = key();

    down = true;
    assertTrue(renewal.renewIfDue(now.plus(Duration.ofDays(11))));
    assertFalse(renewal.renewIfDue(now.plus(Duration.ofDays(31))), "it has expired");
    down = false;
    named = new PeerName(PeerName.AGENT, "agent-1");
    assertTrue(renewal.renewIfDue(now.plus(Duration.ofDays(11))));

    assertEquals(first, key());
  }
}
