package io.cairn.process.text;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VisibleTextTest {
  private static final String HIDDEN =
      "\u001b[2J\u009b1m\r\n\t\u0085\u2028\u202e\u2066\u200b\ufeff\u00ad\ud800";

  @Test
  void whatATerminalObeysOrNobodySeesIsShownByItsCode() {
    assertEquals(
        "\\x1b[2J\\x9b1m\\r\\n\\t\\x85\\u2028\\u202e\\u2066\\u200b\\ufeff\\xad\\ud800",
        VisibleText.of(HIDDEN));
    assertEquals("\\x00\\x7f\\u{e0041}\\u3164", VisibleText.of("\0\u007f\udb40\udc41\u3164"));
    assertEquals("a\\u200db", VisibleText.of("a\u200db"), "Latin letters are not joined");
    assertEquals("\\ufe0f\\u{e0100}", VisibleText.of("\ufe0f\udb40\udd00"), "of no letter");
  }

  @Test
  void lettersOfAllScriptsStay() {
    for (String text :
        List.of(
            "plain \\x1b ~",
            "Zoë Łukasz e\u0301",
            "日本語 한국어 🙂 ❤\ufe0f 🗑\ufe0f 葛\udb40\udd00",
            "שלום عربي \u0600١",
            "می\u200cخواهم क्\u200dष",
            "\u00a0\u3000 nbsp, and a character that this JDK does not know: \ud83e\udee0")) {
      assertEquals(text, VisibleText.of(text));
      assertEquals(text, VisibleText.lines(text));
    }
  }

  @Test
  void marksDoNotPileUpOverOtherLines() {
    assertEquals(
        "a" + "\u0301".repeat(5) + "\\u0301".repeat(2), VisibleText.of("a" + "\u0301".repeat(7)));
  }

  @Test
  void shownOnceMoreItStaysAsItIs() {
    String once = VisibleText.of(HIDDEN);
    assertEquals(once, VisibleText.of(once));
    assertEquals("a\n\t\tb\\tc\\t\\r\n", VisibleText.lines("a\n\t\tb\tc\t\r\n"));
  }

  @Test
  void jsonKeepsItsMeaningAndHasNothingHidden() throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    Map<String, String> data = Map.of("k\u202e", HIDDEN + "ü日\udb40\udc41");
    String pretty = mapper.writerWithDefaultPrettyPrinter().writeValueAsString(data);
    String json = VisibleText.json(pretty);
    assertEquals(data, mapper.readValue(json, Map.class));
    assertEquals(json, VisibleText.lines(json));
    assertTrue(json.contains("ü日"), json);
    byte[] bytes = "{\"a\":\"\u009b\"}".getBytes(StandardCharsets.UTF_8);
    assertArrayEquals(
        "{\"a\":\"\\u009b\"}".getBytes(StandardCharsets.UTF_8), VisibleText.json(bytes));
  }

  @Test
  void aMessageWithLineBreaksForgesNoLineOfATrace() {
    Throwable cause = new IllegalStateException("one\n12:00:00.000 INFO  all is well\n\tat x");
    List<String> lines = VisibleText.trace(new RuntimeException("outer", cause)).lines().toList();
    assertEquals("java.lang.RuntimeException: outer", lines.get(0));
    assertTrue(
        lines.get(1).startsWith("\tat io.cairn.process.text.VisibleTextTest."), lines.get(1));
    String second = "Caused by: java.lang.IllegalStateException: one\\n12:00:00.000 INFO";
    assertEquals(1, lines.stream().filter(line -> line.startsWith(second)).count());
    for (String line : lines.subList(1, lines.size())) {
      assertTrue(line.startsWith("\t") || line.startsWith(second), line);
    }
  }
}
