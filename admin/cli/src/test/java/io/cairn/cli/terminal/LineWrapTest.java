package io.cairn.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LineWrapTest {
  @Test
  void continuationLinesStartBelowTheText() {
    assertEquals(List.of("one two three", "  four"), LineWrap.of("one two three four", 15));
    assertEquals(List.of("!! one two", "   three"), LineWrap.of("!! one two three", 15));
    assertEquals(
        List.of("size   one two", "       three"), LineWrap.of("size   one two three", 15));
    assertEquals(List.of("    one two", "    three"), LineWrap.of("    one two three", 15));
  }

  @Test
  void aPathThatIsTooLongGetsALineOfItsOwn() {
    String path = "/var/lib/cairn/jobs/7/checkpoints/13";
    assertEquals(
        List.of("the file", "  " + path, "  is missing"),
        LineWrap.of("the file " + path + " is missing", 20));
    assertEquals(List.of("the file", path), LineWrap.of("the file " + path, path.length()));
  }

  @Test
  void aCommandIsNeverBroken() {
    assertEquals(
        List.of("it hangs; see", "  'cairn job show words'."),
        LineWrap.of("it hangs; see 'cairn job show words'.", 30));
    assertEquals(
        List.of("to skip it:", "  cairn job bad-records 7 table skip"),
        LineWrap.of("to skip it: cairn job bad-records 7 table skip", 30));
    String start = "  bin/cairn agent --config /tmp/cairn-dev/config/a1.yaml";
    assertEquals(List.of(start), LineWrap.of(start, 30));
  }

  @Test
  void eastAsianTextIsBrokenWithoutSpaces() {
    assertEquals(List.of("日".repeat(9), "  " + "日".repeat(6)), LineWrap.of("日".repeat(15), 20));
  }

  @Test
  void coloursTakeNoRoom() {
    StringWriter drawn = new StringWriter();
    new Screen(drawn, true, 15).println(Colours.RED.paint("!! ", true) + "one two four five");
    assertEquals("\u001b[31m!! \u001b[0mone two four\n   five\n", drawn.toString());
  }
}
