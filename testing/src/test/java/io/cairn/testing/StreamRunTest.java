package io.cairn.testing;

import static io.cairn.api.Aggregates.count;
import static io.cairn.api.Serializers.records;
import static io.cairn.api.Serializers.string;
import static io.cairn.api.Windows.session;
import static io.cairn.api.Windows.tumbling;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.api.SideOutput;
import io.cairn.api.Stream;
import io.cairn.api.Window;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StreamRunTest {
  private static final SideOutput<Click> LATE = new SideOutput<>("late", records(Click.class));

  record Click(String page, Instant at) {}

  record Views(String page, Instant from, long count) {
    static Views of(String page, Window window, long count) {
      return new Views(page, window.start(), count);
    }
  }

  private static Instant at(String time) {
    return Instant.parse("2026-12-01T" + time + ":00Z");
  }

  private static Click click(String page, String time) {
    return new Click(page, at(time));
  }

  private static Stream<Views> hourly(Stream<Click> clicks) {
    return clicks
        .withWatermarks(Click::at, ofMinutes(1))
        .keyBy(Click::page, string())
        .window(tumbling(ofHours(1)))
        .lateTo(LATE)
        .aggregate("hourly", 2, count(), Views::of, records(Views.class));
  }

  private static Stream<Views> visits(Stream<Click> clicks) {
    return clicks
        .withWatermarks(Click::at, ofSeconds(30))
        .keyBy(Click::page, string())
        .window(session(ofMinutes(30)))
        .aggregate("visits", 2, count(), Views::of, records(Views.class));
  }

  @Test
  void aSessionWaitsForClicksThatComeHalfAMinuteLate() throws Exception {
    try (var run = StreamRun.of(records(Click.class), StreamRunTest::visits)) {
      run.process(click("a", "12:00"), new Click("b", at("12:30").plusSeconds(29)));
      assertEquals(List.of(), run.emitted());
      run.process(new Click("a", at("12:30").minusSeconds(1)));
      run.process(click("b", "13:01"));
      assertEquals(
          List.of(new Views("a", at("12:00"), 2)),
          run.emitted().stream().filter(views -> views.page().equals("a")).toList());
    }
  }

  @Test
  void failuresAndRescalesAndNewVersionsChangeNothing() throws Exception {
    try (var run = StreamRun.of(records(Click.class), StreamRunTest::hourly, LATE)) {
      run.process(click("a", "12:10"), click("b", "12:50"), click("a", "12:40"));
      run.checkpoint();
      run.process(click("a", "12:55"), click("a", "13:01"));
      assertEquals(2, run.emitted().size());
      run.fail();
      assertEquals(2, run.emitted().size());
      run.rescale(3);
      run.process(click("b", "12:59"));
      assertEquals(List.of(click("b", "12:59")), run.emitted(LATE));
      run.upgrade(
          clicks ->
              hourly(clicks)
                  .process("new", 2, () -> (v, out) -> out.emit(v), records(Views.class)));
      run.timeReaches(at("14:00"));
      assertEquals(new Views("a", at("13:00"), 1), run.emitted().get(2));
      run.endOfInput();
      assertEquals(3, run.emitted().size());
    }
  }

  /** More than fire at once are due when time ends, and the last barrier is on its way. */
  @Test
  void nothingIsLeftBehindAtTheEnd() throws Exception {
    Click[] all =
        IntStream.range(0, 2_000).mapToObj(i -> click("p" + i, "12:10")).toArray(Click[]::new);
    try (var run = StreamRun.of(records(Click.class), StreamRunTest::hourly)) {
      run.process(all);
      assertEquals(List.of(), run.emitted());
      run.endOfInput();
      assertEquals(all.length, run.emitted().stream().distinct().count());
      assertEquals(all.length, run.emitted().size());
    }
  }

  @Test
  void theClockIsThatOfTheTest() throws Exception {
    try (var run =
        StreamRun.of(
            string(),
            (Stream<String> words) ->
                words
                    .keyBy(word -> word, string())
                    .window(session(ofMinutes(30)).processingTime())
                    .aggregate("visits", 2, count(), (w, window, n) -> w + " " + n, string()))) {
      run.process("to", "be");
      run.clockReaches(Instant.ofEpochSecond(1_700));
      run.process("to");
      run.clockReaches(Instant.ofEpochSecond(1_800));
      assertEquals(List.of("be 1"), run.emitted());
      run.clockReaches(Instant.ofEpochSecond(3_500));
      assertEquals(List.of("be 1", "to 2"), run.emitted());
    }
  }

  @Test
  void whatTheCodeThrowsComesOut() throws Exception {
    try (var run =
        StreamRun.of(
            string(),
            (Stream<String> words) ->
                words.process(
                    "number",
                    1,
                    () -> (word, out) -> out.emit("" + Long.parseLong(word)),
                    string()))) {
      run.process("12");
      assertThrows(NumberFormatException.class, () -> run.process("twelve"));
    }
  }
}
