package io.cairn.examples.flights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightsCsvTest {
  private static final String TITLES =
      "departure_local,delay_minutes,distance_miles,origin,destination";
  private static final String GOOD = "2001-01-01T00:47,66,1750,DTW,LAS\n";

  @TempDir Path directory;

  @Test
  void theFileThatComesWithTheProjectIsSound() throws Exception {
    FlightsCsv flights = FlightsCsv.check(Path.of("data/flights-2001-20k.csv"), BadLinePolicy.FAIL);

    assertEquals(new FlightsCsv(20_000, 0, ""), flights);
  }

  @Test
  void aMissingFileIsTold() {
    Path file = directory.resolve("none.csv");

    assertEquals(file + ": there is no such file", refusal(file, BadLinePolicy.SKIP));
    assertEquals(
        directory + ": this is a directory or a device, not a file",
        refusal(directory, BadLinePolicy.SKIP));
  }

  @Test
  void anEmptyFileIsTold() throws IOException {
    Path file = file("");

    assertEquals(file + ": it is empty", refusal(file, BadLinePolicy.SKIP));
  }

  @Test
  void aMissingHeaderIsTold() throws IOException {
    Path file = file(GOOD);

    assertEquals(
        file
            + ": none of its first lines is a header with column names such as 'departureLocal',"
            + " 'delayMinutes', 'distanceMiles', 'origin', 'destination'; it begins with '"
            + GOOD.trim()
            + "'",
        refusal(file, BadLinePolicy.SKIP));
  }

  @Test
  void aFileIsReadAsASpreadsheetSavesIt() throws Exception {
    Path file = directory.resolve("Flüge 100% (neu).csv");
    String text =
        "\uFEFFFlights of 2001;;;;\r\n\r\nOrigin;Destination;Delay Minutes;Distance Miles;"
            + "Departure Local\r\n\"DTW\";LAS;66;1750;2001-01-01 00:47\r\n";
    Files.write(file, text.getBytes(StandardCharsets.UTF_16LE));

    assertEquals(new FlightsCsv(1, 0, ""), FlightsCsv.check(file, BadLinePolicy.FAIL));
  }

  @Test
  void aFileWithoutFlightsIsTold() throws IOException {
    Path file = file(TITLES + "\n");

    assertEquals(file + ": it holds no flight", refusal(file, BadLinePolicy.FAIL));
  }

  @Test
  void aBrokenLineIsToldWithItsNumberAndWhatIsWrong() throws IOException {
    Path file = file(TITLES + "\n" + GOOD + "2001-01-01T00:47,x,1750,DTW,LAS\n" + GOOD);

    assertEquals(
        file
            + ":3: bad record: delay_minutes is 'x', not a whole number (bad records can be"
            + " left out with the policy skip)",
        refusal(file, BadLinePolicy.FAIL));
  }

  @Test
  void brokenLinesAreCountedWhenTheyAreLeftOut() throws Exception {
    Path file = file(TITLES + "\r\n" + GOOD + "\n" + "\u0007broken\n" + GOOD + "again\n");

    FlightsCsv flights = FlightsCsv.check(file, BadLinePolicy.SKIP);

    assertEquals(new FlightsCsv(2, 2, "4: bad record: it has 1 column instead of 5"), flights);
  }

  @Test
  void aFileOfBrokenLinesOnlyIsTold() throws IOException {
    Path file = file(TITLES + "\nbroken\n");

    assertEquals(
        file + ": it holds no flight, only bad records", refusal(file, BadLinePolicy.SKIP));
  }

  private static String refusal(Path file, BadLinePolicy policy) {
    return assertThrows(FlightsCsvException.class, () -> FlightsCsv.check(file, policy))
        .getMessage();
  }

  private Path file(String content) throws IOException {
    return Files.writeString(directory.resolve("flights.csv"), content);
  }
}
