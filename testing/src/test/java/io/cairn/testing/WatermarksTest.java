package io.cairn.testing;

import static io.cairn.api.Serializers.longs;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Serializers.string;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Aggregates;
import io.cairn.api.AsyncCalls;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Watermarks;
import io.cairn.api.Windows;
import io.cairn.testing.LiveClicks.Click;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whole jobs with a running clock: idle streams, wrong dates, and the final watermark. */
class WatermarksTest {
  /** The beginning of a minute. */
  private static final long START = 1_800_000_000_000L;

  private static final long DAY = Duration.ofDays(1).toMillis();
  private static final long YEAR_2099 = 4_070_908_800_000L;
  private static final Watermarks IN_ORDER = Watermarks.boundedOutOfOrderness(Duration.ZERO);
  private static final Watermarks FOLLOWING = IN_ORDER.followClockWhenIdle();
  private static final SideOutput<Click> FUTURE = new SideOutput<>("future", records(Click.class));

  private final LiveClicks clicks = new LiveClicks();
  private final LiveClicks others = new LiveClicks();
  private final List<String> emitted = new ArrayList<>();
  private SteppedJob job;

  @AfterEach
  void close() throws Exception {
    if (job != null) {
      job.close();
    }
  }

  private static JobDefinition define(Job code, Map<String, String> arguments) {
    return JobDefinition.of(code, JobArguments.of(arguments));
  }

  private void start(Job code, Map<String, String> arguments) throws Exception {
    job = SteppedJob.start(define(code, arguments));
    job.startClock(START);
  }

  /** Emits "page start-of-window count", with seconds from the test's start. */
  private void count(Stream<Click> stream, Windows windows, int parallelism) {
    stream
        .keyBy(Click::page, string())
        .window(windows)
        .aggregate(
            "counts",
            parallelism,
            Aggregates.count(),
            (page, window, n) ->
                "%s %d %d".formatted(page, (window.start().toEpochMilli() - START) / 1_000, n),
            string())
        .rebalance()
        .sink("out", 1, () -> new ListSink<>(emitted));
  }

  private Job counting(Windows windows, int parallelism) {
    return (builder, arguments) ->
        count(clicks.read(builder, "clicks", FOLLOWING), windows, parallelism);
  }

  /** Writes a click every 4 seconds. */
  private void clickUntil(int second) throws Exception {
    while (job.nowMillis() < START + second * 1_000L) {
      clicks.write("home", job.nowMillis());
      job.settle();
    }
  }

  private void idleUntil(int second) throws Exception {
    while (job.nowMillis() < START + second * 1_000L) {
      job.settle();
    }
  }

  @Test
  void aCheckpointThatIsTakenDuringADrainMakesNoLaterRecordLate() throws Exception {
    start(counting(Windows.tumbling(ofSeconds(60)), 2), Map.of());
    clicks.write("home", job.nowMillis());
    job.settle();
    job.drain();
    job.checkpoint();
    job.fail(); // The new tasks know nothing of the drain, as after the loss of the log.
    clicks.write("home", job.nowMillis());
    job.settle();
    job.drain();
    job.end();
    assertEquals(List.of("home 0 2"), emitted);
  }

  @Test
  void aTableThatWasLastWrittenYesterdayHoldsNoOrderBack() throws Exception {
    others.write("home", START - DAY);
    start(
        (builder, arguments) ->
            clicks
                .read(builder, "orders", FOLLOWING)
                .asOf(others.read(builder, "prices", FOLLOWING))
                .map("priced", 1, (order, price) -> "" + (order.at() - START), string())
                .sink("out", 1, () -> new ListSink<>(emitted)),
        Map.of());
    clickUntil(20);
    assertEquals(List.of("0", "4000", "8000", "12000"), emitted);
  }

  @Test
  void neitherDoesOneWhoseWatermarkFollowsTheClockOfYesterday() throws Exception {
    others.write("old", START - DAY);
    start(
        (builder, arguments) -> {
          Stream<Click> old = others.read(builder, "old", FOLLOWING);
          Stream<Click> both = clicks.read(builder, "clicks", FOLLOWING).union(old);
          count(both.withTimestampsMillis(Click::at), Windows.tumbling(ofSeconds(60)), 2);
        },
        Map.of());
    Random random = new Random(1); // proofs are under way while the other stream advances
    while (job.nowMillis() < START + 90_000) {
      clicks.write("home", job.nowMillis());
      job.work(random);
    }
    assertTrue(emitted.stream().anyMatch(line -> line.startsWith("home 0 ")), emitted.toString());
  }

  @Test
  void theOpenWindowsOfAnIdleStreamAreWaitedFor() throws Exception {
    others.write("rare", START);
    start(
        (builder, arguments) -> {
          Stream<Click> minutes =
              others
                  .read(builder, "rare", FOLLOWING)
                  .keyBy(Click::page, string())
                  .window(Windows.tumbling(ofSeconds(60)))
                  .aggregate(
                      "minutes",
                      1,
                      Aggregates.count(),
                      (page, window, n) -> new Click(page, window.last().toEpochMilli()),
                      records(Click.class));
          Stream<Click> both = clicks.read(builder, "clicks", FOLLOWING).union(minutes);
          count(both.withTimestampsMillis(Click::at), Windows.tumbling(ofSeconds(60)), 1);
        },
        Map.of());
    clickUntil(80);
    assertEquals(List.of("home 0 15", "rare 0 1"), emitted.stream().sorted().toList());
  }

  @Test
  void theLastWindowClosesAfterARestartThoughNoRecordComes() throws Exception {
    start(counting(Windows.tumbling(ofSeconds(60)), 1), Map.of());
    clickUntil(8);
    job.goOn(define(counting(Windows.tumbling(ofSeconds(60)), 2), Map.of()));
    idleUntil(100);
    assertEquals(List.of("home 0 2"), emitted);
  }

  @Test
  void byDefaultAProducerMayPauseAndCatchUp() throws Exception {
    start(
        (builder, arguments) ->
            count(clicks.read(builder, "clicks", IN_ORDER), Windows.tumbling(ofSeconds(60)), 2),
        Map.of());
    clickUntil(8);
    idleUntil(200);
    clicks.write("home", START + 30_000);
    clickUntil(208);
    assertEquals(List.of("home 0 3"), emitted);
  }

  @Test
  void aRecordOf2099IsKeptAndLaterWindowsStillCome() throws Exception {
    clicks.write("odd", YEAR_2099);
    start(counting(Windows.tumbling(ofSeconds(20)), 2), Map.of());
    clickUntil(24);
    assertEquals(List.of("home 0 5"), emitted);
    clicks.end();
    job.end();
    assertTrue(emitted.contains("odd " + (YEAR_2099 - START) / 1_000 + " 1"), emitted.toString());
  }

  @Test
  void aJobCanSendFutureRecordsElsewhere() throws Exception {
    List<Click> future = new ArrayList<>();
    start(
        (builder, arguments) -> {
          Stream<Click> stream = clicks.read(builder, "clicks", FOLLOWING).futureRecordsTo(FUTURE);
          count(stream, Windows.tumbling(ofSeconds(20)), 1);
          stream.side(FUTURE).sink("future", 1, () -> new ListSink<>(future));
        },
        Map.of());
    clicks.write("odd", YEAR_2099);
    clickUntil(8);
    clicks.end();
    job.end();
    assertEquals(List.of("home 0 2"), emitted);
    assertEquals(List.of(new Click("odd", YEAR_2099)), future);
  }

  /** Poisons the watermark at 8 s, and rewinds it at 20 s and another parallelism. */
  private void poisonAndRewind(Windows windows) throws Exception {
    start(counting(windows, 2), Map.of(Watermarks.FUTURE_ARGUMENT, "allow"));
    clickUntil(8);
    clicks.write("odd", YEAR_2099);
    job.settle();
    clickUntil(16);
    job.goOn(define(counting(windows, 3), Map.of(Watermarks.REWIND_ARGUMENT, "true")));
    clickUntil(44);
    job.checkpoint();
    job.fail(); // rewinds no further
    clickUntil(124);
  }

  @Test
  void aRewindBringsOutputBackAndEmitsNoTumblingWindowTwice() throws Exception {
    poisonAndRewind(Windows.tumbling(ofSeconds(60)));
    assertEquals(List.of("home 0 2", "home 60 15"), emitted);
  }

  @Test
  void norASlidingOne() throws Exception {
    poisonAndRewind(Windows.sliding(ofSeconds(60), ofSeconds(30)));
    assertEquals(List.of("home -30 2", "home 0 2", "home 30 14", "home 60 15"), emitted);
  }

  @Test
  void aRewindLeavesASaneWatermarkAlone() throws Exception {
    Job code = counting(Windows.tumbling(ofSeconds(60)), 1);
    start(code, Map.of());
    clickUntil(16);
    job.goOn(define(code, Map.of(Watermarks.REWIND_ARGUMENT, "true")));
    clickUntil(64);
    assertEquals(List.of("home 0 14"), emitted);
  }

  @Test
  void theFinalWatermarkPassesAnAsyncOperatorThatStillAwaitsAnswers() throws Exception {
    CompletableFuture<Void> lastBarrier = new CompletableFuture<>();
    Operator<Click, Long> answersAtTheEnd =
        new Operator<>() {
          @Override
          public void process(Click click, Output<Long> out) {}

          @Override
          public void endOfInput(Output<Long> out) {
            lastBarrier.complete(null);
          }
        };
    start(
        (builder, arguments) -> {
          Stream<Click> stream = clicks.read(builder, "clicks", FOLLOWING);
          var unused = stream.process("service", 1, () -> answersAtTheEnd, longs());
          Stream<Click> answers =
              stream.processAsync(
                  "ask",
                  1,
                  () -> AsyncCalls.one((Click click) -> lastBarrier.thenApply(none -> click)),
                  records(Click.class));
          count(answers.withTimestampsMillis(Click::at), Windows.tumbling(ofSeconds(4)), 2);
        },
        Map.of());
    clickUntil(8);
    clicks.end();
    job.end();
    assertEquals(List.of("home 0 1", "home 4 1"), emitted);
  }

  private static void assertRefused(String message, Job code, Map<String, String> arguments) {
    var refusal = assertThrows(JobDefinitionException.class, () -> define(code, arguments));
    assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
  }

  @Test
  void settingsThatWouldFailSilentlyAreRefused() {
    Windows windows = Windows.tumbling(ofSeconds(1));
    assertRefused(
        "reads source 'others', which waits when idle, and source 'clicks', which follows",
        (builder, arguments) ->
            clicks
                .read(builder, "clicks", FOLLOWING)
                .union(others.read(builder, "others", IN_ORDER))
                .sink("out", 1, () -> new ListSink<>(new ArrayList<>())),
        Map.of());
    assertRefused(
        "side output 'future', which nothing reads",
        (builder, arguments) ->
            count(clicks.read(builder, "clicks", FOLLOWING).futureRecordsTo(FUTURE), windows, 1),
        Map.of());
    assertRefused("write 'allow'", counting(windows, 1), Map.of(Watermarks.FUTURE_ARGUMENT, "yes"));
  }
}
