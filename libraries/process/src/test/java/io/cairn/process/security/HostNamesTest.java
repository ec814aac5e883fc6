package io.cairn.process.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostNamesTest {
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 7301);
  private final Authentication off = Authentication.off(new HostNames(List.of("Ops.Example")));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "LOCALHOST.:7301",
        "a.localhost:1",
        "127.0.0.9:7301",
        "[::1]:7301",
        "[0:0:0:0:0:0:0:1]",
        "ops.example:443"
      })
  void theNamesOfLoopbackAndConfiguredOnesPass(String host) {
    assertEquals(Optional.empty(), off.refusalOfHost(LOOPBACK, host));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"page.example:7301", "localhost.example", "127.0.0.1.example", "[1::1]", "", "1"})
  void anotherNamePassesOnlyWithAuthenticationOrBeyondLoopback(String host) {
    assertTrue(off.refusalOfHost(LOOPBACK, host).orElseThrow().contains("security.hostNames"));

    assertEquals(Optional.empty(), off.refusalOfHost(new InetSocketAddress(7301), host));
    Authentication on = Authentication.by(null, null, CertificateGrants.none());
    assertEquals(Optional.empty(), on.refusalOfHost(LOOPBACK, host));
  }
}
