package io.cairn.formats.mapping;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The table of all scalar types that Cairn's formats support. Each entry includes the conversion
 * from a value that was read from a file.
 */
public final class ScalarTypes {
  private static final Map<Class<?>, ScalarType> TYPES = new HashMap<>();
  private static final String WHOLE = "a whole number";
  private static final LocalDateTime TIME = LocalDateTime.of(2001, 1, 31, 23, 59);

  static {
    put(ScalarType.Kind.BOOLEAN, "true or false", Texts::bool, boolean.class, Boolean.class);
    put(
        ScalarType.Kind.BYTE,
        WHOLE,
        (found, spelling) -> (byte) Numbers.whole(found, spelling, Byte.MAX_VALUE),
        byte.class,
        Byte.class);
    put(
        ScalarType.Kind.SHORT,
        WHOLE,
        (found, spelling) -> (short) Numbers.whole(found, spelling, Short.MAX_VALUE),
        short.class,
        Short.class);
    put(
        ScalarType.Kind.INT,
        WHOLE,
        (found, spelling) -> (int) Numbers.whole(found, spelling, Integer.MAX_VALUE),
        int.class,
        Integer.class);
    put(
        ScalarType.Kind.LONG,
        WHOLE,
        (found, spelling) -> Numbers.whole(found, spelling, Long.MAX_VALUE),
        long.class,
        Long.class);
    put(ScalarType.Kind.FLOAT, "a number", Numbers::single, float.class, Float.class);
    put(ScalarType.Kind.DOUBLE, "a number", Numbers::floating, double.class, Double.class);
    put(ScalarType.Kind.DECIMAL, "a number", Numbers::decimal, BigDecimal.class);
    put(ScalarType.Kind.BIG_INTEGER, WHOLE, Numbers::bigInteger, BigInteger.class);
    put(ScalarType.Kind.TEXT, "a text", Texts::text, String.class);
    put(ScalarType.Kind.TEXT, "a character", Texts::character, char.class, Character.class);
    put(ScalarType.Kind.BYTES, "bytes in Base64", Texts::bytes, byte[].class);
    put(ScalarType.Kind.UUID, "a UUID", Texts::uuid, UUID.class);
    time(ScalarType.Kind.DAY, "a day", TIME.toLocalDate(), Times::day, LocalDate.class);
    time(ScalarType.Kind.TIME, "a time", TIME.toLocalTime(), Times::time, LocalTime.class);
    time(ScalarType.Kind.DAY_TIME, "a time", TIME, Times::dayTime, LocalDateTime.class);
    Instant instant = TIME.toInstant(ZoneOffset.UTC);
    time(ScalarType.Kind.INSTANT, "a time", instant, Times::instant, Instant.class);
    OffsetDateTime offset = TIME.atOffset(ZoneOffset.ofHours(1));
    time(ScalarType.Kind.TEXT, "a time", offset, Times::offset, OffsetDateTime.class);
    time(ScalarType.Kind.TEXT, "a time", offset, Times::zoned, ZonedDateTime.class);
    Duration duration = Duration.ofMinutes(90);
    time(ScalarType.Kind.TEXT, "a duration", duration, Times::duration, Duration.class);
  }

  private ScalarTypes() {}

  private static void put(
      ScalarType.Kind kind, String what, ScalarType.Reading reading, Class<?>... types) {
    for (Class<?> type : types) {
      TYPES.put(type, new ScalarType(type, kind, what, null, reading));
    }
  }

  private static void time(
      ScalarType.Kind kind,
      String what,
      Object example,
      ScalarType.Reading reading,
      Class<?> type) {
    TYPES.put(type, new ScalarType(type, kind, what, example, reading));
  }

  /** Returns the scalar type of a class, or null if the class is not a supported scalar. */
  static @Nullable ScalarType of(Class<?> type) {
    return type.isEnum() ? ofEnum(type) : TYPES.get(type);
  }

  /** Returns the scalar type of a class that is known to be in the table. */
  public static ScalarType known(Class<?> type) {
    return Objects.requireNonNull(TYPES.get(type), type::getName);
  }

  /**
   * Returns the class in the table that has the given name, or {@code otherwise} if there is none.
   */
  public static Class<?> named(String name, Class<?> otherwise) {
    return TYPES.keySet().stream()
        .filter(type -> type.getName().equals(name))
        .findFirst()
        .orElse(otherwise);
  }

  /**
   * Returns the scalar type for an enum. When a text is matched to a constant, case, spaces and
   * punctuation are ignored. So {@code In progress} is read as {@code IN_PROGRESS}.
   */
  private static ScalarType ofEnum(Class<?> type) {
    Map<String, Object> exact = new TreeMap<>();
    Map<String, Object> plain = new HashMap<>();
    for (Object constant : type.getEnumConstants()) {
      String name = ((Enum<?>) constant).name();
      exact.put(name, constant);
      plain.merge(ColumnNames.plain(name), constant, (one, other) -> type);
    }
    return new ScalarType(
        type,
        ScalarType.Kind.TEXT,
        "one of " + String.join(", ", exact.keySet()),
        null,
        (found, spelling) -> {
          String text = found instanceof String name ? name : "";
          Object constant = exact.getOrDefault(text, plain.get(ColumnNames.plain(text)));
          if (constant == null || constant == type) {
            throw new IllegalArgumentException(text);
          }
          return constant;
        });
  }
}
