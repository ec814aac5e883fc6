package io.cairn.coordinator.replication.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.JRaftServiceLoader;
import com.alipay.sofa.jraft.util.timer.RaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timeout;
import com.alipay.sofa.jraft.util.timer.Timer;
import com.alipay.sofa.jraft.util.timer.TimerTask;
import io.cairn.coordinator.replication.election.SleepingTimer.Occasion;
import io.cairn.process.Patience;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SleepingTimerTest {
  private static final long LONG_SECONDS = 3_600;

  /** Tasks come as they were asked for, or at once. */
  private static final class Hurried implements SleepingTimer.Pace {
    private volatile boolean now;
    private volatile Occasion last = Occasion.CHANGED;

    @Override
    public long nanos(long askedNanos, Occasion occasion) {
      last = occasion;
      return now ? 0 : askedNanos;
    }
  }

  private final Hurried pace = new Hurried();
  private final SleepingTimer timer = new SleepingTimer("timer", pace);

  @Test
  void aTaskComesOnceAndThenIsExpired() throws Exception {
    CountDownLatch done = new CountDownLatch(1);
    Timeout timeout = timer.newTimeout(self -> done.countDown(), 1, TimeUnit.MILLISECONDS);
    assertTrue(done.await(60, TimeUnit.SECONDS));
    assertTrue(timeout.isExpired());
    assertFalse(timeout.cancel());
    assertFalse(timeout.isCancelled());
    timer.stop();
  }

  @Test
  void aCancelledTaskDoesNotComeEvenWhenThePaceChanges() throws Exception {
    CountDownLatch wrong = new CountDownLatch(1);
    CountDownLatch right = new CountDownLatch(1);
    Timeout timeout = timer.newTimeout(self -> wrong.countDown(), LONG_SECONDS, TimeUnit.SECONDS);
    assertTrue(timeout.cancel());
    assertFalse(timeout.cancel());
    assertTrue(timeout.isCancelled());
    pace.now = true;
    timer.paceChanged();
    timer.newTimeout(self -> right.countDown(), LONG_SECONDS, TimeUnit.SECONDS);
    assertTrue(right.await(60, TimeUnit.SECONDS), "what is asked for later follows the pace too");
    assertEquals(1, wrong.getCount());
    timer.stop();
  }

  @Test
  void aWaitingTaskFollowsThePaceAndIsDistinguishedFromANewOne() throws Exception {
    CountDownLatch repeated = new CountDownLatch(3);
    TimerTask again =
        new TimerTask() {
          @Override
          public void run(Timeout timeout) {
            repeated.countDown();
            timer.newTimeout(this, LONG_SECONDS, TimeUnit.SECONDS);
          }
        };
    timer.newTimeout(again, LONG_SECONDS, TimeUnit.SECONDS);
    assertEquals(Occasion.BEGINS, pace.last);
    pace.now = true;
    timer.paceChanged();
    assertTrue(repeated.await(60, TimeUnit.SECONDS));
    assertEquals(Occasion.REPEATED, pace.last);
    timer.stop();
  }

  @Test
  void aTaskThatFailsDoesNotEndTheTimer() throws Exception {
    CountDownLatch done = new CountDownLatch(1);
    timer.newTimeout(
        self -> {
          throw new IllegalStateException("on purpose");
        },
        0,
        TimeUnit.MILLISECONDS);
    timer.newTimeout(self -> done.countDown(), 1, TimeUnit.MILLISECONDS);
    assertTrue(done.await(60, TimeUnit.SECONDS));
    timer.stop();
  }

  @Test
  @Tag("slow")
  void jraftFindsTheFactoryAndEachNodeFollowsItsOwnTimes() throws Exception {
    RaftTimerFactory factory = JRaftServiceLoader.load(RaftTimerFactory.class).first();
    assertEquals(RaftTimers.class, factory.getClass());
    NodeId one = new NodeId("cairn", new PeerId("127.0.0.1", 1));
    NodeId other = new NodeId("cairn", new PeerId("127.0.0.1", 11));
    RaftTimers.register(one, times(Duration.ofMillis(10)));
    RaftTimers.register(other, times(Duration.ofSeconds(LONG_SECONDS)));
    CountDownLatch soon = new CountDownLatch(1);
    CountDownLatch late = new CountDownLatch(1);
    Timer first = factory.getElectionTimer(false, "JRaft-ElectionTimer-" + one);
    Timer second = factory.getElectionTimer(false, "JRaft-ElectionTimer-" + other);
    first.newTimeout(self -> soon.countDown(), LONG_SECONDS, TimeUnit.SECONDS);
    second.newTimeout(self -> late.countDown(), 0, TimeUnit.SECONDS);
    assertTrue(soon.await(60, TimeUnit.SECONDS));
    assertEquals(1, late.getCount());
    first.stop();
    second.stop();
    RaftTimers.forget(one);
    RaftTimers.forget(other);
  }

  private static ElectionTimes times(Duration patience) {
    long now = System.nanoTime();
    return new ElectionTimes(
        new LeaderWatch(new Patience(patience, patience), 0, now), () -> 0, System::nanoTime);
  }
}
