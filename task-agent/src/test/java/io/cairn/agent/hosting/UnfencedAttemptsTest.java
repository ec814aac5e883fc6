package io.cairn.agent.hosting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.runtime.SinkGates;
import io.cairn.api.bare.SinkGate;
import io.cairn.protocol.v1.Deploy;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UnfencedAttemptsTest {
  private static final Duration PAUSE_AFTER = Duration.ofSeconds(30);

  private final SinkGates gates = new SinkGates();
  private final AtomicInteger closed = new AtomicInteger();
  private final SinkGate gate = gates.guard(closed::incrementAndGet);
  private long nanos;
  private boolean valid = true;

  private UnfencedAttempts agent(Duration pauseAfter) {
    UnfencedAttempts agent = new UnfencedAttempts(pauseAfter, () -> nanos);
    agent.add(Deploy.newBuilder().setJobId(7).setAttempt(1).build(), 0, gates, () -> valid);
    return agent;
  }

  private void pass(UnfencedAttempts agent, Duration time) {
    nanos += time.toNanos();
    agent.look();
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - deadline < 0, "the condition has not come true");
      Thread.sleep(5);
    }
  }

  /** Begins a call on another thread, and returns when it waits at the gate or has passed. */
  private FutureTask<Boolean> write() throws InterruptedException {
    FutureTask<Boolean> call =
        new FutureTask<>(
            () -> {
              gate.enter();
              gate.exit();
              return true;
            });
    Thread thread = new Thread(call);
    thread.setDaemon(true);
    thread.start();
    await(() -> call.isDone() || thread.getState() == Thread.State.WAITING);
    return call;
  }

  @Test
  void sinksPauseWithoutALeaderAndResumeIfTheirAttemptIsValid() throws Exception {
    UnfencedAttempts agent = agent(PAUSE_AFTER);
    pass(agent, PAUSE_AFTER.minusMillis(1));
    assertTrue(write().isDone());
    pass(agent, Duration.ofMillis(1));
    FutureTask<Boolean> paused = write();
    assertFalse(paused.isDone());

    agent.answered();

    assertTrue(paused.get(1, TimeUnit.MINUTES));
    gate.closeSinks();
    assertEquals(1, closed.get());
  }

  @Test
  void aPausedAttemptThatWasReplacedNeitherWritesNorFlushes() throws Exception {
    UnfencedAttempts agent = agent(PAUSE_AFTER);
    pass(agent, PAUSE_AFTER);
    FutureTask<Boolean> paused = write();

    valid = false;
    agent.answered(); // The answer may arrive before a worker thread has stopped the tasks.
    gates.stop();
    gate.closeSinks();

    assertInstanceOf(
        CancellationException.class,
        assertThrows(ExecutionException.class, () -> paused.get(1, TimeUnit.MINUTES)).getCause());
    assertEquals(0, closed.get());
    assertEquals(0, agent.report().size());
  }

  @Test
  void zeroSwitchesThePauseOff() throws Exception {
    pass(agent(Duration.ZERO), Duration.ofDays(1));
    assertTrue(write().isDone());
  }

  @Test
  void aStuckTaskIsReportedUntilItHasLeftItsSinkAndThatIsClosed() throws Exception {
    UnfencedAttempts agent = agent(Duration.ZERO);
    gate.enter();
    gates.stop();
    pass(agent, Duration.ofHours(1));
    assertEquals(1, agent.report().size());
    assertFalse(agent.hasNews());

    gate.exit();
    assertEquals(0, closed.get());
    assertEquals(1, agent.report().size());
    agent.look();

    await(agent::hasNews);
    assertEquals(0, agent.report().size());
    assertThrows(CancellationException.class, gate::enter);
    gate.closeSinks();
    assertEquals(1, closed.get());
  }
}
