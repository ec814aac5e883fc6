package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KerberosIdentityTest {
  private static final String CONFIGURATION = "java.security.krb5.conf";

  private static final String KRB5_CONF =
      """
      [libdefaults]
       default_realm = EXAMPLE.COM
       dns_lookup_kdc = false
       kdc_timeout = 300
       max_retries = 1
       udp_preference_limit = 10000
      [realms]
       EXAMPLE.COM = {
        kdc = 127.0.0.1:%d
       }
      """;

  @TempDir Path directory;

  @Test
  void aKeytabThatIsMissingIsNamedAndOneWithoutTheKeyToo() throws IOException {
    Path keytab = directory.resolve("cairn.keytab");
    assertSays("missing or cannot be read", keytab);
    Files.write(keytab, new byte[] {5, 2});
    assertSays("has no key for this principal", keytab);
  }

  @Test
  void aConfigurationThatWasMendedCountsAtTheNextTry() throws IOException {
    String before = System.getProperty(CONFIGURATION);
    Path krb5 = directory.resolve("krb5.conf");
    System.setProperty(CONFIGURATION, krb5.toString());
    KerberosIdentity identity =
        KerberosIdentity.of("cairn@EXAMPLE.COM", keytab("cairn", "EXAMPLE.COM").toString());
    InetAddress here = InetAddress.getLoopbackAddress();
    try (DatagramSocket wrong = new DatagramSocket(0, here);
        DatagramSocket right = new DatagramSocket(0, here)) {
      for (DatagramSocket kdc : List.of(wrong, right)) {
        Files.writeString(krb5, KRB5_CONF.formatted(kdc.getLocalPort()));
        assertThrows(IOException.class, identity::ticket, "nobody answers");
        kdc.setSoTimeout(10_000);
        kdc.receive(new DatagramPacket(new byte[4_096], 4_096)); // or it was not asked
      }
    } finally {
      if (before == null) {
        System.clearProperty(CONFIGURATION);
      } else {
        System.setProperty(CONFIGURATION, before);
      }
    }
  }

  /** With one key, of AES with 128 bits. */
  private Path keytab(String name, String realm) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream entry = new DataOutputStream(bytes);
    entry.writeShort(1); // parts of the name
    entry.writeUTF(realm);
    entry.writeUTF(name);
    entry.writeInt(1); // kind of name
    entry.writeInt(0); // time
    entry.writeByte(1); // version of the key
    entry.writeShort(17);
    entry.writeShort(16);
    entry.write(new byte[16]);
    Path keytab = directory.resolve("one.keytab");
    try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(keytab))) {
      out.writeShort(0x0502);
      out.writeInt(bytes.size());
      bytes.writeTo(out);
    }
    return keytab;
  }

  private static void assertSays(String part, Path keytab) throws IOException {
    KerberosIdentity identity = KerberosIdentity.of("cairn@EXAMPLE.COM", keytab.toString());
    String message = String.valueOf(assertThrows(IOException.class, identity::ticket).getMessage());
    assertTrue(message.contains(part), message);
    assertTrue(message.contains(keytab.toString()), message);
  }

  @Test
  void thePrincipalAndTheKeytabBelongTogether() {
    assertThrows(IOException.class, () -> KerberosIdentity.of("cairn@EXAMPLE.COM", ""));
    assertThrows(IOException.class, () -> KerberosIdentity.of("", "/etc/cairn.keytab"));
  }

  @Test
  void theNameOfThisMachineStandsInForHost() throws IOException {
    String named = KerberosIdentity.of("cairn/_HOST@EXAMPLE.COM", "/k").principal();
    assertFalse(named.contains("_HOST"), named);
    assertTrue(named.startsWith("cairn/") && named.endsWith("@EXAMPLE.COM"), named);
  }

  @Test
  void aTicketIsRenewedAfterFourFifthsOfItsLife() {
    Instant start = Instant.ofEpochSecond(1_000);
    assertEquals(
        start.plusSeconds(80),
        new KerberosIdentity.Ticket(start, start.plusSeconds(100)).renewal());
  }
}
