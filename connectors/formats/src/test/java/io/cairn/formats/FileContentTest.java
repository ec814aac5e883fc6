package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Of a file about which nothing is known, the record is written that reads it. */
class FileContentTest {

  record Part(String name, double weight) {}

  record Sale(
      int id,
      String customer,
      Instant at,
      BigDecimal price,
      List<Part> parts,
      Map<String, Long> sums) {}

  private static FileContent shown(BlobInput bytes) throws IOException {
    return FileContent.of(bytes, "sales.v2", 2, null);
  }

  @ParameterizedTest
  @EnumSource(names = {"AVRO", "PARQUET"})
  void typedFilesSayThemselvesWhatTheyHold(AnyRecordTest.Kind kind) throws Exception {
    Instant at = Instant.parse("2024-12-31T23:59:59.5Z");
    List<Part> parts = List.of(new Part("a", 0.5));
    Sale sale = new Sale(7, "Ann", at, new BigDecimal("12.3"), parts, Map.of("x", 1L));
    Sale empty = new Sale(8, null, null, null, null, null);
    FileContent content =
        shown(MemoryFiles.of(MemoryFiles.written(kind.of(Sale.class), List.of(sale, empty, sale))));
    assertEquals(
        List.of(
            List.of("7", "Ann", at.toString(), "12.3", "[{a, 0.5}]", "{x: 1}"),
            Arrays.asList("8", null, null, null, null, null)),
        content.rows());
    assertEquals(
        """
        record Parts(String name, double weight) {}

        record Sales(
            int id,
            String customer,
            Instant at,
            BigDecimal price,
            List<Parts> parts,
            Map<String, Long> sums) {}

        """
            + content.format()
            + ".of(Sales.class)",
        content.source());
  }

  @Test
  void typesOfTextAreThoseThatAllValuesHave() throws Exception {
    FileContent table =
        shown(MemoryFiles.of("day,+/-,class\n2024-12-31,1,0815\n2025-01-01,2.5,7\n"));
    assertEquals(
        """
        record Sales(LocalDate day, BigDecimal column2, String class_) {}

        Csv.of(Sales.class)
            .columnName("column2", "+/-")\
        """,
        table.source());
    FileContent json =
        shown(
            MemoryFiles.of(
                """
                {"first_name": "Ann", "n": 1, "tags": ["a"], "at": {"x": 1.5}}
                {"first_name": null, "n": 5000000000, "ok": true, "at": {"y": "2024-12-31"}}
                """));
    assertEquals(
        """
        record At(BigDecimal x, LocalDate y) {}

        record Sales(String firstName, Long n, List<String> tags, At at, Boolean ok) {}

        JsonLines.of(Sales.class)\
        """,
        json.source());
  }

  @ParameterizedTest
  @ValueSource(strings = {"day;x\n03/04/2024;a\n", "price;x\n1,234;a\n"})
  void whatMayMeanTwoThingsStaysText(String table) throws Exception {
    FileContent content = shown(MemoryFiles.of(table));
    assertEquals("String", content.columns().get(0).type());
    assertTrue(content.notes().get(0).contains("so it stays text. Use Spelling."));
  }

  @Test
  void aPointIsInDoubtOnlyIfNoOtherNumberSettlesIt() throws Exception {
    assertTrue(shown(MemoryFiles.of("a,b\n1.750,7\n")).notes().get(0).contains("may be 1750"));
    assertEquals(List.of(), shown(MemoryFiles.of("a,b\n1.750,7.5\n")).notes());
    assertEquals(List.of("1750", "7.5"), shown(MemoryFiles.of("a;b\n1.750;7,5\n")).rows().get(0));
  }

  @Test
  void whatAJobWouldLeaveOutOrFailAtIsNoted() throws Exception {
    assertEquals(
        List.of(
            "The header is in line 3. The lines above it are left out.",
            "Column 2 is left out: another column is called 'x'."
                + " Give it a name of its own in the file.",
            "Column 3 is left out: another column is called 'x'."
                + " Give it a name of its own in the file.",
            "A job would treat line 6 as a bad record: it has 4 columns instead of 3"),
        shown(MemoryFiles.of("Sales\n\nid,x,x\n1,2,3\n4,5,6\n7,8,9,10\n")).notes());
    List<String> json = shown(MemoryFiles.of("{\"a\":1}\n{\"a\":2}\n{\"a\":\n")).notes();
    assertTrue(json.get(0).startsWith("A job would treat line 3 as a bad record"), json::toString);
  }

  record Pair(int a, int b) {}

  @Test
  void aTableBelowEmptyOrBrokenLinesIsNotTakenForEmpty() throws Exception {
    Csv<Pair> csv = Csv.of(Pair.class);
    List<Pair> one = List.of(new Pair(1, 2));
    assertEquals(one, MemoryFiles.read(csv, MemoryFiles.of("\n".repeat(12) + "a,b\n1,2\n")));
    assertEquals(one, MemoryFiles.read(csv.withoutHeader(), MemoryFiles.of("\n1,2\n")));
    assertThrows(IOException.class, () -> csv.open(MemoryFiles.of("\"a\"x,b\n")));
  }

  @Test
  void whatIsNoFileOfRecordsIsRefused() {
    assertEquals("it is empty", refusal(""));
    assertEquals("it is a JSON array; write one object per line", refusal("\n[{}]"));
  }

  private static String refusal(String text) {
    return assertThrows(IOException.class, () -> shown(MemoryFiles.of(text))).getMessage();
  }
}
