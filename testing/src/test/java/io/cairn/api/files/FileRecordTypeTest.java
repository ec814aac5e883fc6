package io.cairn.api.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.BadRecordPolicy;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.formats.Csv;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The description of a file source tells the job its record type wherever that is known. */
class FileRecordTypeTest {
  private static final URI FILE = URI.create("file:///data/in");

  record Trip(String station) {}

  private static String schemaOf(TypedInput<?> input) {
    return input.recordSerializer().orElseThrow().schema();
  }

  @Test
  void plainLinesAreStrings() {
    var lines = FileSource.lines(FILE).headerLines(1).onBadRecord(BadRecordPolicy.skip());

    for (TypedInput<String> input : List.of(lines, lines.watch(), lines.tail().fromNow())) {
      assertEquals(Serializers.string().schema(), schemaOf(input));
    }
  }

  @Test
  void recordsHaveTheTypeOfTheirFormat() {
    var trips = FileSource.records(FILE, Csv.of(Trip.class));

    for (TypedInput<Trip> input : List.of(trips, trips.watch(), trips.tail())) {
      assertEquals(Serializers.records(Trip.class).schema(), schemaOf(input));
    }
  }

  @Test
  void theResultOfAFunctionHasNoKnownType() {
    assertTrue(FileSource.lines(FILE, Long::valueOf).recordSerializer().isEmpty());
    assertTrue(
        FileSource.records(FILE, Csv.of(Trip.class).as(Trip::station))
            .recordSerializer()
            .isEmpty());
  }
}
