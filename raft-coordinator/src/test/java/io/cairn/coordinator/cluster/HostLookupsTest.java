package io.cairn.coordinator.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.http.Failures;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class HostLookupsTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private static String failure(HostLookups lookups, Duration within) {
    return Failures.summary(
        assertThrows(CompletionException.class, lookups.resolved("c2", within)::join));
  }

  @Test
  void anUnknownNameIsAFailureOfTheNameAndAnAddressNeedsNoLookup() {
    HostLookups lookups =
        new HostLookups(
            host -> {
              throw new UnknownHostException(host);
            });
    assertTrue(Failures.isOfName(failure(lookups, LONG)));
    assertNull(lookups.resolved("127.0.0.1", LONG).join());
    assertNull(lookups.resolved("[::1]", LONG).join());
  }

  @Test
  void aSilentServerTakesOneThreadAndIsNotTakenForASilentPeer() {
    Semaphore answers = new Semaphore(0);
    AtomicInteger asked = new AtomicInteger();
    HostLookups lookups =
        new HostLookups(
            host -> {
              asked.incrementAndGet();
              answers.acquireUninterruptibly();
              return InetAddress.getLoopbackAddress();
            });
    for (int request = 0; request < 20; request++) {
      assertEquals(
          "the host name 'c2' is not known here: the DNS is silent",
          failure(lookups, Duration.ofMillis(20)));
    }
    var patient = lookups.resolved("c2", LONG);
    answers.release();
    assertNull(patient.join());
    assertEquals(1, asked.get());
  }
}
