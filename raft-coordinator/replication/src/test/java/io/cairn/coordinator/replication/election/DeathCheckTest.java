package io.cairn.coordinator.replication.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.process.HostPort;
import io.cairn.process.Patience;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeathCheckTest {
  private static final HostPort LEADER = new HostPort("127.0.0.1", 1);
  private static final HostPort NEXT = new HostPort("127.0.0.1", 2);

  private final AtomicLong now = new AtomicLong();
  private final LeaderWatch watch =
      new LeaderWatch(new Patience(Duration.ofMillis(300), Patience.LONGEST), 0, 0);
  private final ArrayDeque<ProbeResult> answers = new ArrayDeque<>();
  private final LinkedBlockingQueue<HostPort> probed = new LinkedBlockingQueue<>();
  private final CountDownLatch died = new CountDownLatch(1);
  private final DeathCheck check =
      new DeathCheck("c1", watch, this::probe, died::countDown, now::incrementAndGet);

  /** On the check's own thread; the last answer is given again and again. */
  private synchronized ProbeResult probe(HostPort address) {
    probed.add(address);
    return answers.size() > 1 ? answers.remove() : answers.element();
  }

  private synchronized void answer(ProbeResult... those) {
    answers.clear();
    answers.addAll(List.of(those));
  }

  @AfterEach
  void close() {
    check.close();
  }

  @Test
  void aDoorThatIsShutAMomentLaterIsProofToo() throws Exception {
    answer(ProbeResult.ACCEPTS, ProbeResult.REFUSES);
    check.heard(7, () -> Optional.of(LEADER));
    check.connectionLost();
    assertTrue(died.await(60, TimeUnit.SECONDS));
    assertTrue(watch.isDead(7));
    assertEquals(LEADER, probed.poll());
  }

  @Test
  void aLeaderThatLivesIsLeftInPeace() throws Exception {
    answer(ProbeResult.ACCEPTS);
    check.heard(7, () -> Optional.of(LEADER));
    check.connectionLost();
    for (int i = 0; i < 10; i++) {
      assertEquals(LEADER, probed.poll(60, TimeUnit.SECONDS));
    }
    assertFalse(watch.isDead(7));
  }

  @Test
  void aLeaderNeedsNoProofOfItself() throws Exception {
    answer(ProbeResult.REFUSES);
    check.leads(7);
    check.connectionLost();
    check.heard(8, () -> Optional.of(NEXT));
    check.connectionLost();
    assertEquals(NEXT, probed.poll(60, TimeUnit.SECONDS), "nobody was asked before");
  }

  @Test
  void oneThatWasGivenUpThoughItLivesLengthensThePatience() throws Exception {
    answer(ProbeResult.ACCEPTS);
    check.heard(7, () -> Optional.of(LEADER));
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    check.heard(8, () -> Optional.of(NEXT));
    assertEquals(LEADER, probed.poll(60, TimeUnit.SECONDS));
    Await.until(
        "the patience is doubled",
        () -> watch.patience().nanos(now.get()) == Duration.ofMillis(600).toNanos());
  }
}
