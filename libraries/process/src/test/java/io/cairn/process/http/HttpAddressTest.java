package io.cairn.process.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.HostPort;
import java.net.ConnectException;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class HttpAddressTest {
  private static URI uri(boolean tls, String address) {
    return HttpAddress.uri(tls, HostPort.parse(address), "/a?b=c", Runnable::run).join();
  }

  @Test
  void whatAUriCanHoldStandsInItAsItIs() {
    assertEquals("http://C1.example.:7/a?b=c", uri(false, "C1.example.:7").toString());
    assertEquals("http://[::1]:7/a?b=c", uri(false, "[::1]:7").toString());
  }

  /** As a name with an underscore; this one the JDK understands without asking a DNS. */
  @Test
  void aHostThatAUriDoesNotKnowIsLookedUp() {
    assertEquals(null, URI.create("http://127.1:7/").getHost());
    assertEquals("http://127.0.0.1:7/a?b=c", uri(false, "127.1:7").toString());
  }

  @Test
  void withTlsTheNameIsThatInTheCertificateOrRefused() {
    assertEquals("https://c1.example:7/a?b=c", uri(true, "c1.example.:7").toString());
    CompletionException refused =
        assertThrows(CompletionException.class, () -> uri(true, "fault_c1:7"));
    String why = String.valueOf(refused.getCause().getMessage());
    assertTrue(why.startsWith("with TLS the host 'fault_c1' must be given by a name"), why);
  }

  @Test
  void anUnknownNameIsNoClosedPort() {
    Throwable closed = new ConnectException("Connection refused");
    assertEquals(closed, HttpAddress.reason("h", new CompletionException(closed)));
    Throwable unknown = new ConnectException().initCause(new UnresolvedAddressException());
    String why = String.valueOf(HttpAddress.reason("h", unknown).getMessage());
    assertEquals("the host name 'h' is not known here", why);
  }
}
