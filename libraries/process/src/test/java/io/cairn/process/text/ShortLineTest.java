package io.cairn.process.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShortLineTest {
  private static final String FILE = "/var/lib/cairn/agent/work/job-1/attempt-7/flights-0";

  @Test
  void whatFitsStaysAsItIs() {
    assertEquals(FILE, ShortLine.cut(FILE, FILE.length()));
  }

  @Test
  void theEndingIsKept() {
    assertEquals(
        "cannot write /var/lib/cairn…: Input/output error",
        ShortLine.cut("cannot write " + FILE + ": Input/output error", 48));
    assertEquals(
        "cannot write /var/lib/cairn… (Permission denied)",
        ShortLine.cut("cannot write " + FILE + " (Permission denied)", 48));
  }

  @Test
  void aLongEndingIsCutLikeAnyText() {
    assertEquals("no such file: /var/lib/cairn…", ShortLine.cut("no such file: " + FILE, 29));
  }

  @Test
  void aLineThatIsCutTwiceStillHasItsEnding() {
    String once = ShortLine.cut(FILE + FILE + ": Input/output error", 80);
    assertEquals(
        "a/0 failed: /var/lib/cairn…: Input/output error",
        ShortLine.cut("a/0 failed: " + once, 47));
  }

  @Test
  void thePositionOfABadRecordAndTheCommandThatSkipsItStayWhole() {
    String start = "bad record at orders-3 offset 17: ";
    String advice = "; to go on without it: cairn job bad-records 12 revenue-by-shop skip";
    String message = start + "the reason is long ".repeat(40) + "\n  and has two lines" + advice;
    String line = ShortLine.cut(ShortLine.cut(ShortLine.first(message), 300), 200);
    assertTrue(line.length() <= 200 && line.startsWith(start) && line.endsWith("…" + advice), line);
    assertEquals(
        "cairn job bad-records 12 revenue-by-shop skip", Advice.in(line).orElseThrow().command());
  }

  @Test
  void anyTextFitsAndHasWholeCharacters() {
    List<String> parts = List.of("x", " ", ": ", ":", " (", ")", "é", "\uD83D\uDE00");
    for (long seed = 1; seed <= 2_000; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(150), 0, parts.size()).forEach(i -> text.append(parts.get(i)));
      int most = 10 + random.nextInt(100);
      String line = ShortLine.cut(text.toString(), most);
      assertTrue(line.length() <= most, "seed " + seed);
      assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(line), "seed " + seed);
    }
  }
}
