package io.cairn.agent.task;

import static io.cairn.agent.task.PolledSource.DAY;
import static io.cairn.agent.task.PolledSource.FOLLOWING;
import static io.cairn.agent.task.PolledSource.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.InputSplit;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The watermark of a source whose splits are active, idle, or out of reach. */
class SourceTimeTest {
  private PolledSource source = new PolledSource(FOLLOWING);
  private InputSplit first = source.time.split("first");

  SourceTimeTest() throws IOException {}

  private void use(PolledSource other) {
    source = other;
    first = other.time.split("first");
  }

  private void emitNow(InputSplit split) {
    source.emit(split, source.now());
  }

  @Test
  void recordsMayBeSoMuchOlderThanTheNewestOne() {
    assertEquals(WatermarkValues.UNKNOWN, source.poll(0, false, () -> {}));
    assertEquals(49_000, source.poll(1, false, () -> source.emit(first, 50_000, 49_500, 20_000)));
    assertEquals(49_000, source.poll(2, false, () -> source.emit(first, 49_900)));
    assertEquals(59_000, source.poll(3, false, () -> source.emit(first, 60_000)));
  }

  @Test
  void whenAllIsIdleTheWatermarkMayFollowTheClock() {
    source.poll(0, () -> emitNow(first));
    assertEquals(9_000, source.poll(10_000, () -> emitNow(first)));
    assertEquals(9_000, source.idleUntil(19_000), "a producer may pause");
    assertEquals(29_000, source.idleUntil(40_000));
    assertEquals(29_000, source.poll(90_000, () -> source.emit(first, 5_000)), "a sign of life");
    assertEquals(29_000, source.poll(200_000, false, () -> {}), "there is something to read");
  }

  @Test
  void itFollowsAsFarBehindAsTheSlowestRecordWas() {
    source.poll(0, () -> emitNow(first));
    source.poll(8_000, () -> source.emit(first, 3_000));
    source.poll(9_000, () -> emitNow(first));
    assertEquals(34_000, source.idleUntil(50_000));
  }

  @Test
  void anOldFirstRecordSaysNothingAboutTheProducer() {
    source.idleUntil(1_000);
    source.poll(2_000, () -> source.emit(first, -DAY));
    source.poll(3_000, () -> emitNow(first));
    assertEquals(39_000, source.idleUntil(50_000));
  }

  @Test
  void oldRecordsKeepTheWatermarkInTheirDays() {
    source.poll(0, () -> source.emit(first, -DAY));
    assertEquals(-DAY + 89_000, source.idleUntil(100_000));
  }

  @Test
  void byDefaultTheWatermarkWaitsAndAJobCanSetTheIdleTimeout() throws Exception {
    use(new PolledSource(PolledSource.DEFAULTS.idleTimeout(Duration.ofMinutes(1))));
    source.poll(0, () -> emitNow(first));
    source.idleUntil(59_900);
    assertFalse(source.isIdle());
    assertEquals(-1_000, source.idleUntil(600_000));
    assertTrue(source.isIdle());
  }

  @Test
  void anIdleSplitHoldsNothingBackHoweverOldItsLastRecordIs() {
    InputSplit old = source.time.split("old");
    var unused = source.time.split("empty");
    source.poll(0, () -> source.emit(old, -DAY));
    assertEquals(WatermarkValues.UNKNOWN, source.pollUntil(9_900, () -> emitNow(first)));
    assertEquals(18_900, source.pollUntil(20_000, () -> emitNow(first)));
    assertEquals(49_000, source.idleUntil(60_000), "nor when all are idle");
  }

  @Test
  void anIdleSplitThatWakesIsWaitedForAgain() {
    InputSplit second = source.time.split("second");
    assertEquals(18_900, source.pollUntil(20_000, () -> emitNow(first)));
    source.poll(20_100, () -> source.emit(second, 20_050));
    assertEquals(19_050, source.pollUntil(25_000, () -> emitNow(first)));
    assertEquals("second", source.time.slowest());
  }

  @Test
  void withoutProofTheWatermarkStopsAndAfterwardsTheTimeoutStartsAgain() {
    source.poll(0, () -> emitNow(first));
    assertEquals(9_000, source.idleUntil(20_000));
    assertEquals(9_000, source.pollUntil(60_000, () -> first.pause(true)));
    assertFalse(source.isIdle());
    assertEquals(9_000, source.idleUntil(70_000));
    assertEquals(60_000, source.idleUntil(71_000));
  }

  @Test
  void oneMissingProofDoesNotRestartTheTimeout() {
    source.poll(0, () -> emitNow(first));
    source.idleUntil(9_000);
    source.poll(9_100, () -> first.pause(true));
    assertEquals(0, source.idleUntil(11_000));
  }

  @Test
  void anOldProofLetsTheOthersGoOnlyAsFarAsTheyWereThen() {
    InputSplit second = source.time.split("second");
    source.pollUntil(20_000, () -> emitNow(first));
    long watermark =
        source.pollUntil(
            60_000,
            () -> {
              emitNow(first);
              second.idle(TimeUnit.MILLISECONDS.toNanos(source.now() - 20_000));
            });
    assertEquals(19_000, watermark);
    assertEquals("second", source.time.slowest());
  }

  @Test
  void afterARestartWithAllInputIdleTheClockGoesOnFromTheCheckpoint() throws Exception {
    source.poll(0, () -> emitNow(first));
    use(source.restarted(FOLLOWING));
    assertEquals(-1_000, source.poll(0, () -> {}));
    assertEquals(49_000, source.idleUntil(60_000));
  }

  /** The others were further, and its records would have been late. */
  @Test
  void aSplitThatHadNoRecordIsWaitedForAfterARestoreToo() throws Exception {
    var unused = source.time.split("second");
    assertEquals(WatermarkValues.UNKNOWN, source.poll(0, false, () -> source.emit(first, 5_000)));
    use(source.restarted(FOLLOWING));
    InputSplit second = source.time.split("second");
    assertEquals(WatermarkValues.UNKNOWN, source.poll(0, false, () -> {}));
    assertEquals(1_000, source.poll(1, false, () -> source.emit(second, 2_000)));
  }

  @Test
  void aSplitThatIsNewAfterARestoreBeginsWhereTheLastOneIs() throws Exception {
    source.poll(0, false, () -> source.emit(first, 5_000));
    use(source.restarted(FOLLOWING));
    var unused = source.time.split("new");
    assertEquals(4_000, source.poll(0, false, () -> {}));
  }

  /** As a directory does whose next file may be as old as the last one. */
  @Test
  void aPausedSplitHoldsOrIsLeftOutButNeverFollowsTheClock() {
    source.poll(0, false, () -> emitNow(first));
    assertEquals(-1_000, source.pollUntil(60_000, () -> first.pause(true)));
    assertFalse(source.isIdle());
    assertEquals(-1_000, source.pollUntil(120_000, () -> first.pause(false)));
    assertTrue(source.isIdle());
    assertEquals(500, source.poll(130_000, false, () -> source.emit(first, 1_500)));
    assertFalse(source.isIdle());
  }

  @Test
  void aSourceWhoseSplitsHaveAllEndedBecomesIdleWithoutAFinalWatermark() {
    source.poll(0, () -> emitNow(first));
    source.poll(100, first::end);
    assertEquals(-1_000, source.idleUntil(20_000));
    assertEquals(NOW + 20_000, source.time.idleAsOf());
  }
}
