package io.cairn.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.OwnProbes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeartbeatsTest {
  private static final long EVERY_MILLIS = 500;

  private final AtomicLong clock = new AtomicLong(1);
  private final Heartbeats heartbeats = new Heartbeats(clock::get);
  private final List<AgentMessage> sent = new ArrayList<>();

  private void send() {
    heartbeats.send(sent::add, AgentHeartbeat.newBuilder().setStuckTasks(3).build(), EVERY_MILLIS);
  }

  private void pass(long millis) {
    for (long end = clock.get() + millis; clock.get() < end; ) {
      clock.addAndGet(50);
      heartbeats.repeat(OwnProbes::getDefaultInstance);
    }
  }

  @Test
  void theLastOneIsRepeatedOnlyWhileTheNextIsLate() {
    send();
    pass(EVERY_MILLIS);
    assertEquals(1, sent.size());
    pass(EVERY_MILLIS);
    assertEquals(2, sent.size());
    assertEquals(3, sent.get(1).getHeartbeat().getStuckTasks());
    assertEquals(
        List.of(1L, 2L), sent.stream().map(one -> one.getHeartbeat().getSequence()).toList());
  }

  @Test
  void anAgentWhoseThreadDoesNothingAnyMoreFallsSilent() {
    send();
    pass(10 * Heartbeats.STUCK_MILLIS);
    long before = sent.size();
    assertEquals(1 + Heartbeats.STUCK_MILLIS / EVERY_MILLIS, before);
    send();
    pass(2 * EVERY_MILLIS);
    assertEquals(before + 2, sent.size(), "its thread has come back");
  }

  @Test
  void aProcessThatStoodStillIsNotTakenForAStuckOne() {
    send();
    clock.addAndGet(10 * Heartbeats.STUCK_MILLIS);
    heartbeats.repeat(OwnProbes::getDefaultInstance);
    assertEquals(2, sent.size());
  }

  @Test
  void withoutASessionThereIsNone() {
    send();
    heartbeats.end();
    pass(10 * EVERY_MILLIS);
    assertEquals(1, sent.size());
  }
}
