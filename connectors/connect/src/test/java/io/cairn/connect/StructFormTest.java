package io.cairn.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.Test;

/**
 * The schemas and values that connectors get, and their JSON, must stay the same across releases.
 */
class StructFormTest {
  record Item(String name, Optional<Integer> count) {}

  record Everything(
      boolean paid,
      byte tiny,
      Short small,
      int number,
      long large,
      float share,
      Double ratio,
      char letter,
      BigDecimal price,
      BigInteger big,
      LocalDate day,
      LocalTime time,
      LocalDateTime local,
      Optional<Instant> at,
      Duration took,
      UUID id,
      DayOfWeek weekday,
      Optional<Item> item,
      Set<Item> items,
      Map<Integer, List<Long>> byNumber) {}

  private static final Everything VALUE =
      new Everything(
          true,
          (byte) 1,
          (short) 2,
          3,
          4,
          0.1f,
          1e21,
          '"',
          new BigDecimal("1.5"),
          BigInteger.TEN,
          LocalDate.of(2001, 1, 31),
          LocalTime.NOON,
          LocalDateTime.of(2001, 1, 31, 23, 59),
          Optional.of(Instant.EPOCH),
          Duration.ofMinutes(90),
          new UUID(1, 2),
          DayOfWeek.MONDAY,
          Optional.empty(),
          Set.of(new Item("a", Optional.empty())),
          Map.of(7, List.of(8L)));

  private final StructForm<Everything> form = StructForm.of(Everything.class, List.of("id"));

  private static String shown(Schema schema) {
    String type =
        switch (schema.type()) {
          case STRUCT ->
              schema.fields().stream()
                  .map(field -> shown(field.schema()))
                  .collect(Collectors.joining(" ", "(", ")"));
          case ARRAY -> "[" + shown(schema.valueSchema()) + "]";
          case MAP -> "{" + shown(schema.keySchema()) + " " + shown(schema.valueSchema()) + "}";
          default ->
              schema.name() == null
                  ? schema.type().getName()
                  : schema.name().replaceFirst(".*\\.", "");
        };
    return schema.isOptional() ? type + "?" : type;
  }

  private static String json(Schema schema, Object value) {
    return new String(JsonText.of(schema, value), UTF_8).replace('"', '\'');
  }

  @Test
  void onlyOptionalComponentsHaveOptionalFields() {
    assertEquals(
        "(boolean int8 int16 int32 int64 float32 float64 string Decimal Decimal Date Time"
            + " Timestamp Timestamp? string string string (string int32?)?"
            + " [(string int32?)] {string [int64]})",
        shown(form.schema()));
    assertEquals(Everything.class.getName(), form.schema().name());
    assertEquals("(string)", shown(form.key()));
  }

  @Test
  void everyTypeKeepsItsValue() {
    assertEquals(
        "{'paid':true,'tiny':1,'small':2,'number':3,'large':4,'share':0.1,'ratio':1.0E21,"
            + "'letter':'\\'','price':1.500000000000000000,'big':10,'day':'2001-01-31',"
            + "'time':'12:00','local':'2001-01-31T23:59:00Z','at':'1970-01-01T00:00:00Z',"
            + "'took':'PT1H30M','id':'00000000-0000-0001-0000-000000000002','weekday':'MONDAY',"
            + "'item':null,'items':[{'name':'a','count':null}],'byNumber':{'7':[8]}}",
        json(form.schema(), form.value(VALUE)));
  }

  @Test
  void valuesWithoutASchemaAreWrittenAsJson() {
    List<Object> values =
        Arrays.asList(
            "\n\u001f\\/é",
            Double.NaN,
            new BigDecimal("1E+3"),
            new byte[] {1, 2},
            ByteBuffer.wrap(new byte[] {0, 1, 2}).position(1),
            Map.of(),
            List.of(),
            null);

    assertEquals(
        "['\\u000a\\u001f\\\\/é','NaN',1000,'AQI=','AQI=',{},[],null]", json(null, values));
  }
}
