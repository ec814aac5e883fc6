package io.cairn.cli.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.TapPage;
import io.cairn.cli.output.Format;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TapLinesTest {
  private static final String ENTRIES =
      """
      [{"at":0,"task":"a/0","timestamp":1500,"value":{"\\u009b":12345678901234567.890,"f":0.1}},
       {"at":0,"task":"a/1","sideOutput":"late","text":"\\u001b[2J\\nx","cut":true},
       {"at":0,"task":"a/1","trouble":"it hangs"}]""";

  private static String printed(Format format) throws Exception {
    StringWriter text = new StringWriter();
    Map<TapPage.Entry, JsonNode> sent = new LinkedHashMap<>();
    Answers.parse(ENTRIES).forEach(json -> sent.put(Answers.read(json, TapPage.Entry.class), json));
    TapLines lines = new TapLines("a", format, sent::get);
    for (TapPage.Entry entry : sent.keySet()) {
      lines.print(new PrintWriter(text), entry);
    }
    return text.toString();
  }

  @Test
  void eachRecordIsOneRowWithoutControlCharacters() throws Exception {
    assertEquals(
        List.of(
            "TASK  OUTPUT  RECORD",
            "a/0   main    {\"\\x9b\":12345678901234567.890,\"f\":0.1}",
            "a/1   late    \\x1b[2J\\nx... (cut)",
            "a/1   main    (not shown: it hangs)"),
        printed(Format.TABLE).lines().map(row -> row.substring(14)).toList());
    assertEquals(
        "1970-01-01T00:00:01.500Z", printed(Format.WIDE).lines().toList().get(1).substring(28, 52));
  }

  @Test
  void jsonHasOneExactObjectOnEachLine() throws Exception {
    String json = printed(Format.JSON);
    assertEquals(
        Answers.parse(ENTRIES), Answers.parse("[" + json.strip().replace('\n', ',') + "]"));
    for (String text : List.of(json, printed(Format.YAML))) {
      assertFalse(text.contains("\u001b") || text.contains("\u009b"), text);
    }
  }

  @Test
  void anOrdinaryNumberStaysADouble() throws Exception {
    JsonNode numbers = Answers.parse("[0.1, 1.0E-4, 1.2E7, 3.0, 12.50]");
    assertEquals("[0.1,1.0E-4,1.2E7,3.0,12.50]", numbers.toString());
    assertEquals(4, numbers.valueStream().filter(JsonNode::isDouble).count());
  }
}
