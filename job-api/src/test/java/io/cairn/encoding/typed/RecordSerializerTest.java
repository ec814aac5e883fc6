package io.cairn.encoding.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Timestamp;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecordSerializerTest {

  enum Kind {
    SMALL,
    LARGE {
      @Override
      public String toString() {
        return "a constant with a body";
      }
    }
  }

  private record Leg(String from, String to, Optional<Double> miles) {}

  private record Flags(boolean yes, byte b, short s, char c, float f) {}

  private record Boxed(Boolean yes, Integer i, Long l) {}

  @SuppressWarnings("ArrayRecordComponent") // compared apart
  record Flight(
      long number,
      int delay,
      double share,
      String carrier,
      byte[] tag,
      Kind kind,
      List<Leg> legs,
      Map<String, List<Integer>> counts,
      Set<Kind> kinds,
      Optional<Leg> diverted,
      Flags flags,
      Boxed boxed,
      UUID id,
      Instant at,
      Duration took,
      Timestamp stamp) {}

  private static Flight flight() {
    Map<String, List<Integer>> counts = new LinkedHashMap<>();
    counts.put("b", List.of(2, 300_000));
    counts.put("a", List.of());
    return new Flight(
        1L << 40,
        -5,
        0.25,
        "Zürich ✈",
        new byte[] {1, 2},
        Kind.LARGE,
        List.of(new Leg("DFW", "IAD", Optional.of(1172.0)), new Leg("", "x", Optional.empty())),
        counts,
        new LinkedHashSet<>(List.of(Kind.LARGE, Kind.SMALL)),
        Optional.empty(),
        new Flags(true, (byte) -1, (short) -2, 'é', 1.5f),
        new Boxed(false, 7, -8L),
        new UUID(1, 2),
        Instant.ofEpochSecond(-1, 5),
        Duration.ofMillis(-1),
        Timestamp.newBuilder().setSeconds(9).build());
  }

  @Test
  void recordsAreReadBackEqual() throws IOException {
    Serializer<Flight> serializer = Serializers.records(Flight.class);
    Flight flight = flight();
    Flight read = read(serializer, write(serializer, flight));
    assertArrayEquals(flight.tag(), read.tag());
    assertEquals(flight.legs(), read.legs());
    assertEquals(List.copyOf(flight.counts().keySet()), List.copyOf(read.counts().keySet()));
    assertEquals(flight.counts(), read.counts());
    assertEquals(flight.kinds(), read.kinds());
    assertEquals(flight.flags(), read.flags());
    assertEquals(flight.boxed(), read.boxed());
    assertEquals(
        flight.toString().replaceAll("tag=[^,]*", ""), read.toString().replaceAll("tag=[^,]*", ""));
    assertThrows(UnsupportedOperationException.class, () -> read.legs().clear());
  }

  @Test
  void bytesAndSchemaAreThoseOfTheGoldenFile() throws IOException {
    Serializer<Flight> serializer = Serializers.records(Flight.class);
    String[] golden;
    try (InputStream in = getClass().getResourceAsStream("/golden/record-1.txt")) {
      golden = new String(in.readAllBytes(), UTF_8).strip().split("\n");
    }
    assertEquals(golden[0], serializer.schema());
    assertEquals(golden[1], HexFormat.of().formatHex(write(serializer, flight())));
    Flight read = read(serializer, HexFormat.of().parseHex(golden[1]));
    assertEquals(flight().legs(), read.legs());
  }

  private record Before(int a, Before.Inner inner) {
    private record Inner(String x) {}
  }

  private record After(int a, After.Inner inner, Optional<String> added) {
    private record Inner(String x, Optional<List<Long>> y) {}
  }

  @Test
  void rowsOfAnOlderVersionLackTheLastComponents() throws IOException {
    byte[] old = write(Serializers.records(Before.class), new Before(3, new Before.Inner("x")));
    After after = read(Serializers.records(After.class), old);
    assertEquals(new After(3, new After.Inner("x", Optional.empty()), Optional.empty()), after);
    byte[] now = write(Serializers.records(After.class), after);
    assertThrows(IOException.class, () -> read(Serializers.records(Before.class), now));
  }

  @Test
  void everyTruncationIsNoticed() throws IOException {
    Serializer<Flight> serializer = Serializers.records(Flight.class);
    byte[] whole = write(serializer, flight());
    for (int length = 0; length < whole.length; length++) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThrows(EOFException.class, () -> read(serializer, part), "at " + length);
    }
  }

  private record Nullable(String name, Optional<String> perhaps) {}

  @Test
  void nullComponentsAreWrittenInAFormatThatNeverChanges() throws IOException {
    Serializer<Nullable> serializer = Serializers.records(Nullable.class);
    Nullable value = new Nullable(null, Optional.empty());

    assertEquals("ff020100", HexFormat.of().formatHex(write(serializer, value)));
    assertEquals(value, read(serializer, HexFormat.of().parseHex("ff020100")));
  }

  private record Wide(
      String a,
      long b,
      String c,
      Nullable d,
      Integer e,
      String f,
      String g,
      String h,
      String i,
      Optional<String> j) {}

  @Test
  void everyCombinationOfNullComponentsIsReadBack() throws IOException {
    Serializer<Wide> serializer = Serializers.records(Wide.class);
    for (int combination = 0; combination < 1 << 9; combination++) {
      BitSet nulls = BitSet.valueOf(new long[] {combination});
      Wide value =
          new Wide(
              nulls.get(0) ? null : "a",
              combination,
              nulls.get(1) ? null : "c",
              nulls.get(2) ? null : new Nullable(null, Optional.of("d")),
              nulls.get(3) ? null : 5,
              nulls.get(4) ? null : "f",
              nulls.get(5) ? null : "g",
              nulls.get(6) ? null : "h",
              nulls.get(7) ? null : "i",
              nulls.get(8) ? null : Optional.of("j"));
      assertEquals(value, read(serializer, write(serializer, value)));
    }
  }

  private record Shorter(String name) {}

  @Test
  void aRecordWithANullIsReadByAClassWithMoreComponents() throws IOException {
    byte[] stored = write(Serializers.records(Shorter.class), new Shorter(null));

    assertEquals(
        new Nullable(null, Optional.empty()), read(Serializers.records(Nullable.class), stored));
  }

  private record Checked(int positive) {
    private Checked {
      if (positive < 0) {
        throw new IllegalArgumentException("negative");
      }
    }
  }

  @Test
  void constructorsCheckWhatIsRead() throws IOException {
    Serializer<Checked> serializer = Serializers.records(Checked.class);
    byte[] bytes = write(serializer, new Checked(1));
    bytes[1] = (byte) 0x80;
    assertThrows(IllegalArgumentException.class, () -> read(serializer, bytes));
  }

  private record Unsupported(int a, Unsupported.Deeper deeper) {
    private record Deeper(List<Thread> threads) {}
  }

  private record Node(int value, Optional<Node> next) {}

  private record Generic<T>(T value) {}

  private record HoldsGeneric(Generic<String> generic) {}

  @Test
  void classesThatCannotBeWrittenAreRefusedNamingTheComponent() {
    assertUnsupported(Unsupported.class, "Deeper.threads: java.lang.Thread cannot be written");
    assertUnsupported(Node.class, "Node contains itself");
    assertUnsupported(HoldsGeneric.class, "HoldsGeneric.generic");
    assertUnsupported(Generic.class, "type parameters");
  }

  private static void assertUnsupported(Class<? extends Record> type, String message) {
    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> Serializers.records(type));
    assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
  }

  static <T> byte[] write(Serializer<T> serializer, T value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    serializer.write(value, new DataOutputStream(bytes));
    return bytes.toByteArray();
  }

  static <T> T read(Serializer<T> serializer, byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    T value = serializer.read(in);
    assertEquals(0, in.available(), "bytes are left");
    return value;
  }

  record Booked(
      BigDecimal price,
      BigInteger number,
      LocalDate day,
      LocalTime time,
      LocalDateTime local,
      OffsetDateTime offset,
      ZonedDateTime zoned) {}

  @Test
  void numbersDaysAndTimesComeBackAsTheyWere() throws IOException {
    LocalDateTime twice = LocalDateTime.parse("2024-10-27T02:30:00.123456789");
    Booked booked =
        new Booked(
            new BigDecimal("-12.30"),
            BigInteger.TWO.pow(99),
            LocalDate.MIN,
            LocalTime.MAX,
            twice,
            twice.atOffset(ZoneOffset.ofHours(-3)),
            ZonedDateTime.ofLocal(twice, ZoneId.of("Europe/Berlin"), ZoneOffset.ofHours(1)));
    assertEquals(booked, throughBytes(Serializers.records(Booked.class), booked));
  }

  /** A class of a user's that has no form here. */
  static final class Money {
    static final Serializer<Money> SERIALIZER =
        Serializers.of(
            "money 1", (m, out) -> out.writeLong(m.cents), in -> new Money(in.readLong()));

    private final long cents;

    Money(long cents) {
      this.cents = cents;
    }
  }

  record Order(String name, List<Money> parts) {}

  @Test
  void aClassCanHaveASerializerOfItsOwn() throws IOException {
    assertThrows(IllegalArgumentException.class, () -> Serializers.records(Order.class));
    Serializer<Order> serializer =
        Serializers.records(Order.class, Map.of(Money.class, Money.SERIALIZER));
    assertEquals("record Order{name:string,parts:list(money 1)}", serializer.schema());
    Order read = throughBytes(serializer, new Order("a", List.of(new Money(7), new Money(-1))));
    assertEquals(List.of(7L, -1L), read.parts.stream().map(money -> money.cents).toList());
    Serializer<Money> unfit =
        Serializers.of("money{1", Money.SERIALIZER::write, Money.SERIALIZER::read);
    assertThrows(
        IllegalArgumentException.class,
        () -> Serializers.records(Order.class, Map.of(Money.class, unfit)));
  }

  private static <T> T throughBytes(Serializer<T> serializer, T value) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    serializer.write(value, new DataOutputStream(bytes));
    return serializer.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
  }
}
