package io.cairn.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LookTest {
  private static final Instant NOW = Instant.parse("2026-11-23T08:00:00Z");
  private static final Look NARROW = new Look(false, false, true, 80, 24, NOW);
  private static final Look WIDE = new Look(true, false, true, 80, 24, NOW);
  private static final Look COLOURED = new Look(false, true, true, 80, 24, NOW);

  @Test
  void timesAreRelativeAndWhenWideAbsoluteToo() {
    long then = NOW.minusSeconds(725).toEpochMilli();
    assertEquals("12 min 05 s ago", NARROW.ago(then));
    assertEquals("2026-11-23T07:47:55Z (12 min 05 s ago)", WIDE.ago(then));
    assertEquals("2026-11-23T07:47:55Z (12 min 05 s ago)", NARROW.since(then));
    assertEquals("0 s ago", NARROW.ago(NOW.plusSeconds(3).toEpochMilli()), "the clocks differ");
    assertEquals("", NARROW.ago(0));
  }

  @Test
  void spansAreRoundedToTwoUnits() {
    assertEquals("59 s", Words.span(59_999));
    assertEquals("1 h 01 min", Words.span(3_661_000));
    assertEquals("2 d 03 h", Words.span(51L * 3_600_000));
    assertEquals("2 min 00 s", Words.millis(120_000));
  }

  @Test
  void aWideTableHasFurtherColumnsAndIsNotWrapped() {
    Table table = new Table("A", "+B", "C").row("x", "only wide", "y".repeat(100));
    assertEquals(List.of("A", "x", "    c:", "    " + "y".repeat(100)), table.lines(NARROW));
    assertEquals("A  B          C", table.lines(WIDE).get(0));
    assertEquals("x  only wide  " + "y".repeat(100), table.lines(WIDE).get(1));
  }

  @Test
  void coloursDoNotMoveColumns() {
    List<String> plain = new Table("S", "N").row("FAILED", 1).row("OK", 2).lines(NARROW);
    StringWriter drawn = new StringWriter();
    Screen screen = new Screen(drawn, true);
    new Table("S", "N").row("FAILED", 1).row("OK", 2).lines(COLOURED).forEach(screen::println);
    List<String> coloured = drawn.toString().lines().toList();
    assertTrue(coloured.get(1).startsWith("\u001b[31mFAILED\u001b[0m"), coloured.get(1));
    for (int i = 0; i < plain.size(); i++) {
      assertEquals(plain.get(i), coloured.get(i).replaceAll("\u001b\\[[0-9]*m", ""));
    }
  }

  @Test
  void columnsStayInPlaceWhateverIsInThem() {
    List<String> lines =
        new Table("WHO", "N")
            .row("ada", 1)
            .row("日本", 2)
            .row("e\u0301ve\n", 3)
            .row("🙂", 4)
            .row("שלום", 5)
            .lines(NARROW);
    assertEquals(
        List.of("WHO    N", "ada    1", "日本   2", "e\u0301ve\\n  3", "🙂     4", "שלום   5"),
        lines.stream().map(Sequence::without).toList());
    StringWriter terminal = new StringWriter();
    new Screen(terminal, true).println(lines.get(5));
    assertEquals("שלום\u200e   5\n", terminal.toString());
    StringWriter file = new StringWriter();
    new Screen(file, false).println(lines.get(5));
    assertEquals("שלום   5\n", file.toString());
  }

  @Test
  void aTableThatIsALittleTooWideGetsNarrowerGaps() {
    Table table = new Table("A", "B", "C").row("a".repeat(26), "b".repeat(26), "c".repeat(26));
    assertEquals(
        "a".repeat(26) + " " + "b".repeat(26) + " " + "c".repeat(26), table.lines(NARROW).get(1));
  }

  @Test
  void aLongCellMovesBelowItsRowOnATerminalAndStaysInItsRowInAPipe() {
    String cause = "word ".repeat(20).strip();
    Table table =
        new Table("JOB", "CAUSE", "STATE").row("shop", cause, "HELD").row("bar", "", "OK");
    assertEquals(
        List.of(
            "JOB   STATE",
            "shop  HELD",
            "    cause:" + " word".repeat(14),
            "   " + " word".repeat(6),
            "bar   OK"),
        table.lines(NARROW));
    Look pipe = new Look(false, false, false, 80, 24, NOW);
    assertEquals("shop  " + cause + "  HELD", table.lines(pipe).get(1));
  }

  @Test
  void wideCharactersCountAsTwoColumns() {
    String wide = "日".repeat(100);
    assertEquals(List.of("日".repeat(40), "日".repeat(40), "日".repeat(20)), Words.wrap(wide, 80));
  }
}
