package io.cairn.agent.task;

import static io.cairn.agent.task.PolledSource.DAY;
import static io.cairn.agent.task.PolledSource.FOLLOWING;
import static io.cairn.agent.task.PolledSource.YEAR_2099;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.InputSplit;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.operator.OperatorStateStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Which timestamps beyond the clock move a source's watermark. */
class FutureTimestampsTest {
  /** As 0.3.0 wrote them: the split "first" at 2099-01-01, and "other" at the test's start. */
  private static final String FIRST_IN_2099 = "01000003b3d512ac0000056669727374";

  private static final String OTHER_NOW = "01000001a3185c500000056f74686572";

  private PolledSource source = new PolledSource(FOLLOWING);
  private InputSplit first = source.time.split("first");

  FutureTimestampsTest() throws IOException {}

  private void use(PolledSource other) {
    source = other;
    first = other.time.split("first");
  }

  private void restore(boolean rewinds, String... splits) throws IOException {
    Lists state = new Lists();
    state.putList(
        OperatorStateNames.SPLIT_WATERMARKS,
        OperatorStateStore.Redistribution.UNION,
        Arrays.stream(splits).map(HexFormat.of()::parseHex).toList());
    use(new PolledSource(FOLLOWING, state, rewinds));
  }

  private long emitUntil(long millis, long aheadMillis) {
    return source.pollUntil(millis, () -> source.emit(first, source.now() + aheadMillis));
  }

  @Test
  void oneRecordOf2099IsCountedAndMovesNothing() {
    emitUntil(1_000, 0);
    assertEquals(0, source.poll(1_100, () -> source.emit(first, YEAR_2099)));
    assertEquals(1_000, emitUntil(2_000, 0));
    assertEquals(49_000, source.idleUntil(60_000));
    assertEquals(1, source.futureRecords);
  }

  @Test
  void neitherDoFirstRecordsWithWildDatesHoweverLongNothingFollows() {
    source.poll(0, () -> source.emit(first, YEAR_2099, YEAR_2099, 2 * YEAR_2099, 3 * YEAR_2099));
    assertEquals(WatermarkValues.UNKNOWN, source.idleUntil(600_000));
    assertEquals(600_000, emitUntil(601_000, 0));
  }

  @Test
  void aDeviceWithAWrongClockIsNeverTrustedAndHoldsNothingBack() {
    emitUntil(1_000, 0);
    assertEquals(589_000, emitUntil(600_000, Duration.ofHours(1).toMillis()));
  }

  @Test
  void aStreamThatLivesInTheFutureIsTrustedAlsoAfterARestart() throws Exception {
    assertEquals(WatermarkValues.UNKNOWN, emitUntil(9_000, YEAR_2099));
    assertEquals(YEAR_2099 + 19_000, emitUntil(20_000, YEAR_2099));
    use(source.restarted(FOLLOWING));
    assertEquals(YEAR_2099 + DAY, emitUntil(1_000, YEAR_2099 + DAY));
    assertEquals(0, source.futureRecords);
    assertEquals(YEAR_2099 + DAY, source.poll(1_100, () -> source.emit(first, 2 * YEAR_2099)));
  }

  @Test
  void aFewFutureRecordsThatAreAllThereIsAreTrustedToo() {
    source.poll(0, () -> source.emit(first, DAY, DAY + 1_000, DAY + 5_000));
    assertEquals(DAY + 4_000, source.idleUntil(11_000));
  }

  @Test
  void aGeneratorThatRunsAheadOfTheClockIsTrusted() {
    // One record for each day, ten a second, from ten days ago on.
    long watermark =
        source.pollUntil(20_000, () -> source.emit(first, (source.now() / 100 - 10) * DAY));
    assertEquals(190 * DAY - 1_000, watermark);
  }

  @Test
  void aLimitThatTheJobSetsIsFirm() throws Exception {
    use(new PolledSource(FOLLOWING.maxAheadOfClock(Duration.ofSeconds(30))));
    assertEquals(WatermarkValues.UNKNOWN, emitUntil(60_000, 31_000));
    assertEquals(90_000, emitUntil(61_000, 30_000));
  }

  @Test
  void aJobCanAllowEveryTimestamp() throws Exception {
    use(new PolledSource(FOLLOWING.allowFutureTimestamps()));
    emitUntil(1_000, 0);
    assertEquals(YEAR_2099 - 1_000, source.poll(1_100, () -> source.emit(first, YEAR_2099)));
    assertEquals(0, source.futureRecords);
  }

  @Test
  void aPoisonedWatermarkOfAnOlderReleaseStaysUntilAPersonRewindsIt() throws Exception {
    restore(false, FIRST_IN_2099);
    assertEquals(YEAR_2099, emitUntil(1_000, 0));
    restore(true, FIRST_IN_2099);
    assertEquals(0, emitUntil(1_000, 0));
  }

  /** The older release was saved by waiting for the other split even while that was idle. */
  @Test
  void onePoisonedSplitOfAnOlderReleaseDoesNoHarmWhenTheOthersAreIdle() throws Exception {
    restore(false, FIRST_IN_2099, OTHER_NOW);
    var unused = source.time.split("other");
    long watermark = emitUntil(60_000, 0);
    assertTrue(watermark > 58_000 && watermark <= 59_000, "at " + watermark);
  }
}
