package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.files.BrokenRecordException;
import io.cairn.api.files.RecordFile;
import io.cairn.api.files.RecordReader;
import io.cairn.formats.text.TextRecords;
import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvTest {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  record Trip(String city, int delayMinutes) {}

  record Everything(
      BigDecimal price, LocalDateTime at, Boolean paid, Optional<Long> points, Colour colour) {}

  enum Colour {
    RED
  }

  private static final List<Trip> TRIPS = List.of(new Trip("Köln", 5), new Trip("Ulm", -3));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "city,delayMinutes\nKöln,5\nUlm,-3\n",
        "\uFEFFcity,delayMinutes\r\nKöln,5\r\nUlm,-3",
        "City;Delay Minutes;Note\nKöln;5;\nUlm;-3;late; \n",
        "delay_minutes\tCITY\n5\tKöln\n-3\tUlm\n",
        "\"DELAY-MINUTES\"|\"city\"\n\"5\"|\"Köln\"\n\n  \n\"-3\"|\"Ulm\"\n",
        "Trips of 2026\n\nsep=;\ncity;delay minutes\nKöln; 5\n;\nUlm;-3\n",
        "city, delayMinutes\rKöln, 5.0\r \"Ulm\" , -3E+0\r"
      })
  void tablesAreReadHoweverTheyWereSaved(String text) throws Exception {
    assertEquals(TRIPS, MemoryFiles.read(Csv.of(Trip.class), MemoryFiles.of(text)));
    for (Charset charset : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      String plain = text.replace("\uFEFF", "");
      BlobInput marked = MemoryFiles.of(("\uFEFF" + plain).getBytes(charset));
      assertEquals(TRIPS, MemoryFiles.read(Csv.of(Trip.class), marked), charset.name());
      BlobInput bytes = MemoryFiles.of(plain.getBytes(charset));
      assertEquals(TRIPS, MemoryFiles.read(Csv.of(Trip.class).encoding(charset), bytes));
      IOException refused =
          assertThrows(IOException.class, () -> MemoryFiles.read(Csv.of(Trip.class), bytes));
      assertTrue(refused.getMessage().contains("Csv.encoding"), refused.getMessage());
    }
    BlobInput bytes = MemoryFiles.of(text.replace("\uFEFF", "").getBytes(WINDOWS));
    assertEquals(TRIPS, MemoryFiles.read(Csv.of(Trip.class).encoding(WINDOWS), bytes));
  }

  @Test
  void columnsMayHaveOtherTitlesOrNone() throws Exception {
    Csv<Trip> named =
        Csv.of(Trip.class).columnName("city", "Wohin?").columnName("delayMinutes", "+/-");
    assertEquals(
        "it has no column 'Min'; it has Wohin, Minuten",
        refusal(named.columnName("delayMinutes", "Min"), "Wohin,Minuten\nKöln,5"));
    assertEquals(
        TRIPS,
        MemoryFiles.read(
            named.columnName("delayMinutes", "Minuten"),
            MemoryFiles.of("wohin,minuten\nKöln,5\nUlm,-3")));
    assertEquals(
        TRIPS,
        MemoryFiles.read(Csv.of(Trip.class).withoutHeader(), MemoryFiles.of("Köln;5\nUlm;-3")));
    assertThrows(IllegalArgumentException.class, () -> named.columnName("town", "Stadt"));
  }

  @Test
  void valuesOfAllKindsComeBack() throws Exception {
    Everything full =
        new Everything(
            new BigDecimal("1234567.50"),
            LocalDateTime.of(2001, 1, 31, 23, 59),
            true,
            Optional.of(7L),
            Colour.RED);
    Everything empty = new Everything(null, null, null, Optional.empty(), null);
    Csv<Everything> csv = Csv.of(Everything.class);
    byte[] bytes = MemoryFiles.written(csv, List.of(full, empty, full));
    assertEquals(
        List.of(
            "price,at,paid,points,colour",
            "1234567.50,2001-01-31T23:59,true,7,RED",
            "\"\",,,,",
            "1234567.50,2001-01-31T23:59,true,7,RED"),
        new String(bytes, StandardCharsets.UTF_8).lines().toList());
    assertEquals(List.of(full, empty, full), MemoryFiles.read(csv, MemoryFiles.of(bytes)));
    String german = "Price;At;Paid;Colour\n1.234.567,50;2001-01-31 23:59;TRUE;red\n";
    Everything read = MemoryFiles.read(csv.decimalComma(), MemoryFiles.of(german)).get(0);
    assertEquals(new Everything(full.price, full.at, true, Optional.empty(), Colour.RED), read);
  }

  @Test
  void whatIsNoTableIsRefusedWithItsCause() throws Exception {
    Csv<Trip> csv = Csv.of(Trip.class);
    assertEquals(List.of(), MemoryFiles.read(csv, MemoryFiles.of("")));
    assertEquals(List.of(), MemoryFiles.read(csv, MemoryFiles.of("\uFEFF")));
    assertEquals(
        "it has no column 'delayMinutes'; it has city, delay", refusal(csv, "city,delay\nKöln,5"));
    assertEquals(
        "none of its first lines is a header with column names such as 'city', 'delayMinutes';"
            + " it begins with 'Köln,5'",
        refusal(csv, "Köln,5\nUlm,-3"));
    assertEquals("it has several columns called 'city'", refusal(csv, "CITY,delayMinutes,City\n"));
    assertEquals(
        "its first line does not have the 2 columns of Trip: 'Köln'",
        refusal(csv.withoutHeader(), "Köln\n"));
    byte[] workbook = {'P', 'K', 3, 4, 0, 0};
    IOException zip = assertThrows(IOException.class, () -> csv.open(MemoryFiles.of(workbook)));
    assertEquals("it is a workbook or an archive (zip); save it as text first", zip.getMessage());
    assertThrows(IllegalArgumentException.class, () -> Csv.of(OfThreads.class));
  }

  record OfThreads(Thread thread) {}

  @Test
  void brokenRowsAreToldWithTheirLineAndTakeNoOtherAlong() throws Exception {
    String text =
        """
        city,delay minutes
        Köln,x
        Bonn
        "Ulm,1
        Jena,2
        "Hof"1,3
        Trier,
        "a
        b",4
        c,5,6
        """;
    assertEquals(
        List.of(
            "2: delay minutes is 'x', not a whole number",
            "3: it has 1 column instead of 2",
            "4: " + TextRecords.STRAY_QUOTE,
            "Trip[city=Jena, delayMinutes=2]",
            "6: " + TextRecords.STRAY_QUOTE,
            "7: delay minutes is empty, not a whole number",
            "Trip[city=a\nb, delayMinutes=4]",
            "10: it has 3 columns instead of 2"),
        outcomes(MemoryFiles.of(text)));
    assertEquals(
        List.of("2: a quote in it is never closed", "Trip[city=Jena, delayMinutes=2]"),
        outcomes(MemoryFiles.of("city,delayMinutes\n\"Ulm,1\nJena,2\n")));
    assertEquals(
        List.of("2: it is not written in UTF-8; specify its encoding"),
        outcomes(MemoryFiles.of("city,delayMinutes\nKöln,1\n".getBytes(WINDOWS))));
  }

  private static List<String> outcomes(BlobInput bytes) throws IOException {
    RecordFile<Trip> file = Csv.of(Trip.class).open(bytes);
    List<String> outcomes = new ArrayList<>();
    try (RecordReader<Trip> reader = file.at(file.begin(), 0)) {
      while (reader.position() < bytes.length()) {
        long line = file.lineOf(reader.position());
        try {
          outcomes.add(String.valueOf(reader.next()));
        } catch (BrokenRecordException e) {
          outcomes.add(line + ": " + e.getMessage());
        }
      }
    }
    return outcomes;
  }

  private static String refusal(Csv<?> csv, String text) {
    return assertThrows(IOException.class, () -> csv.open(MemoryFiles.of(text))).getMessage();
  }
}
