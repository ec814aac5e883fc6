package io.cairn.statereader.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.encoding.bytes.ByteReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The values are part of a stored format: other values need a new version of the fingerprints. */
class MadeUpValuesTest {
  record Numbers(byte a, short b, int c, long d, float e, double f, BigInteger g, BigDecimal h) {}

  record Times(
      Instant a,
      Duration b,
      LocalDate c,
      LocalTime d,
      LocalDateTime e,
      OffsetDateTime f,
      ZonedDateTime g) {}

  record Others(boolean a, char b, String c, UUID d, DayOfWeek e) {}

  record Containers(Optional<Long> a, List<List<List<Long>>> b, Set<Long> c, Map<Long, Long> d) {}

  private static <T> T second(Serializer<T> serializer) throws IOException {
    List<byte[]> values = MadeUpValues.of(serializer.schema(), 8);
    assertEquals(8, values.size());
    return serializer.read(new ByteReader(values.get(1), 0, values.get(1).length));
  }

  private static String second(Class<?> type) throws IOException {
    return second(Serializers.of(type)).toString();
  }

  @Test
  void eachTypeHasItsFixedValue() throws IOException {
    assertEquals("Numbers[a=2, b=2, c=2, d=2, e=2.0, f=2.0, g=2, h=2]", second(Numbers.class));
    assertEquals(
        "Times[a=2001-01-02T12:00:00Z, b=PT2S, c=2001-01-02, d=12:00:02, e=2001-01-02T12:00,"
            + " f=2001-01-02T12:00Z, g=2001-01-02T12:00Z]",
        second(Times.class));
    assertEquals(
        "Others[a=false, b=2, c=222222222, d=00000000-0000-0000-0000-000000000002, e=WEDNESDAY]",
        second(Others.class));
    assertEquals(
        "Containers[a=Optional[2], b=[[[2], [3]], [[3], [4]]], c=[2, 3], d={2=2, 3=3}]",
        second(Containers.class));
    assertEquals("222222222", second(String.class));
    assertEquals(8, second(Serializers.of(byte[].class)).length);
  }

  @Test
  void theSerializerOfAJobGetsNoValues() {
    assertEquals(List.of(), MadeUpValues.of("acme-order/3", 8));
    assertEquals(List.of(), MadeUpValues.of("list(acme-order/3)", 8));
  }
}
