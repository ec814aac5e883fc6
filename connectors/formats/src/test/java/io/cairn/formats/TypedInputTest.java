package io.cairn.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import java.util.List;
import org.junit.jupiter.api.Test;

class TypedInputTest {
  record Trip(String station, int minutes) {}

  record Unserializable(Object anything) {}

  private static String schemaOf(Object input) {
    return ((TypedInput<?>) input).recordSerializer().orElseThrow().schema();
  }

  @Test
  void everyFormatOfRecordsKnowsTheirSerializer() {
    List<Object> inputs =
        List.of(
            Csv.of(Trip.class).withoutHeader(),
            JsonLines.of(Trip.class).columnName("station", "from"),
            Avro.of(Trip.class),
            Parquet.of(Trip.class),
            Messages.json(Trip.class),
            Messages.avro(Trip.class, Messages.avroSchema(Trip.class)),
            SchemaRegistry.at("http://127.0.0.1:1").avro(Trip.class));

    for (Object input : inputs) {
      assertEquals(Serializers.records(Trip.class).schema(), schemaOf(input));
    }
  }

  @Test
  void textAndBytesKnowTheirSerializers() {
    assertEquals(Serializers.string().schema(), schemaOf(Messages.text()));
    assertEquals(Serializers.bytes().schema(), schemaOf(Messages.bytes()));
  }

  @Test
  void aClassThatCannotBeSerializedIsRefusedOnlyWhenItsSerializerIsAskedFor() {
    List<Object> inputs =
        List.of(JsonLines.of(Unserializable.class), Messages.json(Unserializable.class));

    for (Object input : inputs) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> schemaOf(input)).getMessage();
      assertTrue(message.contains("anything"), message);
    }
  }
}
