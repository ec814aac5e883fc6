package io.cairn.admin;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A token leaves the machine without TLS only on request. No test here sends anything. */
class PlainTokenTest {
  private static final Optional<String> TOKEN = Optional.of("made-up");
  private static final String FAR = "192.0.2.1:7301";

  @Test
  void anAddressBeyondLoopbackMustSayHttp() throws Exception {
    AdminClient unnamed = AdminClient.of(List.of("127.0.0.1:1", FAR));
    var refusal = assertThrows(IllegalArgumentException.class, () -> unnamed.as(TOKEN));
    assertTrue(refusal.getMessage().contains("write http://" + FAR), refusal.getMessage());

    assertDoesNotThrow(() -> unnamed.as(Optional.empty()));
    assertDoesNotThrow(() -> AdminClient.of(List.of("http://" + FAR)).as(TOKEN));
    assertDoesNotThrow(() -> AdminClient.of(List.of(FAR), SSLContext.getDefault()).as(TOKEN));
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:1", "127.0.0.2:1", "[::1]:1", "127.0.0.1:1/cairn"})
  void loopbackNeedsNoScheme(String address) {
    assertDoesNotThrow(() -> AdminClient.of(List.of(address)).as(TOKEN));
  }

  @Test
  void aClientInATunnelDoesNotFollowTheLeadersAddressWithItsToken() {
    AdminClient tunnel = AdminClient.of(List.of("127.0.0.1:1")).as(TOKEN);
    assertTrue(tunnel.preferring(FAR) == tunnel);
  }
}
