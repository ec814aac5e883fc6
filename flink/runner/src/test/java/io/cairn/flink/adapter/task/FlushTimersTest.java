package io.cairn.flink.adapter.task;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.runtime.SinkGates;
import io.cairn.api.bare.SinkGate;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class FlushTimersTest {
  private record BufferingSink(ScheduledExecutorService own, ScheduledExecutorService shared) {
    static final ScheduledExecutorService OF_JOB = Executors.newScheduledThreadPool(1);
  }

  private final BufferingSink sink =
      new BufferingSink(Executors.newScheduledThreadPool(2), BufferingSink.OF_JOB);
  private final SinkGates gates = new SinkGates();

  @AfterEach
  void endOwn() {
    var unused = sink.own().shutdownNow();
  }

  @AfterAll
  static void endShared() {
    var unused = BufferingSink.OF_JOB.shutdownNow();
  }

  private Future<?> flushDuringPause() {
    SinkGate gate = gates.guard(() -> {});
    gates.pause();
    FlushTimers.hold(sink, gate);
    return sink.own().submit(() -> {});
  }

  @Test
  void aFlushThatIsDueRunsWhenThePauseEnds() throws Exception {
    Future<?> flush = flushDuringPause();
    gates.resume();
    flush.get(1, TimeUnit.MINUTES);
    assertFalse(sink.own().isShutdown());
  }

  @Test
  void itNeverRunsIfTheAttemptWasReplacedAndASharedSchedulerGoesOn() throws Exception {
    Future<?> flush = flushDuringPause();
    gates.stop();
    assertTrue(sink.own().awaitTermination(1, TimeUnit.MINUTES));
    assertFalse(flush.isDone() && !flush.isCancelled());
    sink.shared().submit(() -> {}).get(1, TimeUnit.MINUTES);
  }
}
