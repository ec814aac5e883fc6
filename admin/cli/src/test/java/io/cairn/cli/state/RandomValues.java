package io.cairn.cli.state;

import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Draws values of each type that state supports, often those at the edges of the type. */
final class RandomValues {
  static final List<Class<?>> SCALARS =
      List.of(
          Boolean.class,
          Byte.class,
          Short.class,
          Character.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          String.class,
          byte[].class,
          UUID.class,
          Instant.class,
          Duration.class,
          BigDecimal.class,
          BigInteger.class,
          LocalDate.class,
          LocalTime.class,
          LocalDateTime.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          Colour.class);

  private static final List<String> TEXTS =
      List.of(
          "",
          " ",
          "null",
          "0x1f",
          "007",
          "=1+1",
          "'=1",
          "-2",
          "@a",
          "a,b;c",
          "\"",
          "a\r\nb",
          "\r",
          "{\"a\":1}",
          "[",
          "\0",
          "\u001b[2J",
          "\uFFFD",
          "\uFEFFx",
          "größer 日本語 😀",
          " x ",
          "\\N");

  enum Colour {
    RED,
    DARK_GREEN
  }

  public record Place(String town, int floor) {}

  public record Sparse(Optional<String> note, Optional<Long> number) {}

  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  public record Everything(
      boolean truth,
      byte tiny,
      short small,
      char letter,
      int whole,
      long large,
      float rough,
      double exact,
      String text,
      byte[] bytes,
      UUID id,
      Instant at,
      Duration lasted,
      BigDecimal amount,
      BigInteger huge,
      LocalDate day,
      LocalTime time,
      LocalDateTime local,
      OffsetDateTime offset,
      ZonedDateTime zoned,
      Colour colour,
      Long boxed,
      Place place,
      Sparse sparse,
      Optional<Sparse> perhaps,
      Optional<Instant> until,
      List<Place> places,
      List<Optional<Double>> gaps,
      Set<String> tags,
      Map<String, List<Long>> named,
      Map<Integer, Instant> numbered) {}

  private final Random random;

  RandomValues(Random random) {
    this.random = random;
  }

  <T> T of(Class<T> type) {
    return type.cast(draw(type));
  }

  private Object draw(Type type) {
    if (type instanceof ParameterizedType generic) {
      return container(generic.getRawType(), generic.getActualTypeArguments());
    }
    Class<?> plain = MethodType.methodType((Class<?>) type).wrap().returnType();
    return plain.isRecord() ? record(plain) : scalar(plain.getSimpleName());
  }

  private Object container(Type kind, Type[] parts) {
    if (kind == Optional.class) {
      return random.nextBoolean() ? Optional.empty() : Optional.of(draw(parts[0]));
    }
    List<Object> elements = new ArrayList<>();
    Map<Object, Object> entries = new LinkedHashMap<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      elements.add(draw(parts[0]));
      entries.put(elements.get(elements.size() - 1), draw(parts[parts.length - 1]));
    }
    return kind == List.class ? elements : kind == Set.class ? entries.keySet() : entries;
  }

  private Object record(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    @Nullable Object[] values = new Object[components.length];
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      boolean nullable = type == Everything.class && !types[i].isPrimitive();
      values[i] =
          nullable && random.nextInt(100) == 0 ? null : draw(components[i].getGenericType());
    }
    try {
      return type.getDeclaredConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Object scalar(String type) {
    long any = random.nextLong() >> random.nextInt(Long.SIZE);
    return switch (type) {
      case "Boolean" -> random.nextBoolean();
      case "Byte" -> (byte) any;
      case "Short" -> (short) any;
      case "Character" -> pick((char) any, '\uD800', '\0', '=', '"', ' ');
      case "Integer" -> pick((int) any, Integer.MIN_VALUE);
      case "Long" -> pick(any, Long.MIN_VALUE, Long.MAX_VALUE);
      case "Float" -> pick((float) (any / 7e3), -0f, Float.NaN, Float.MIN_VALUE, -1f / 0);
      case "Double" -> pick(any / 7e9, -0d, Double.NaN, Double.MAX_VALUE, Double.MIN_VALUE, 1d / 0);
      case "String" -> pick("text " + any, TEXTS.get(random.nextInt(TEXTS.size())));
      case "byte[]" -> pick(BigInteger.valueOf(any).toByteArray(), new byte[0]);
      case "UUID" -> new UUID(any, random.nextLong());
      case "BigDecimal" -> BigDecimal.valueOf(any, random.nextInt(60) - 20);
      case "BigInteger" -> BigInteger.valueOf(any).pow(1 + random.nextInt(4));
      case "Duration" -> Duration.ofNanos(any);
      case "Colour" -> pick(Colour.RED, Colour.DARK_GREEN);
      default -> time(type);
    };
  }

  private Object time(String type) {
    int nanos = random.nextBoolean() ? 0 : random.nextInt(1_000_000_000);
    Instant instant = Instant.ofEpochSecond(random.nextInt(), nanos);
    ZonedDateTime zoned = instant.atZone(ZoneId.of(pick("Europe/Berlin", "UTC", "-03:30")));
    return switch (type) {
      case "Instant" -> pick(instant, Instant.MAX, Instant.MIN, Instant.EPOCH);
      case "LocalDate" -> pick(zoned.toLocalDate(), LocalDate.MIN, LocalDate.MAX);
      case "LocalTime" -> pick(zoned.toLocalTime(), LocalTime.MAX, LocalTime.MIDNIGHT);
      case "LocalDateTime" -> pick(zoned.toLocalDateTime(), LocalDateTime.MAX, LocalDateTime.MIN);
      case "OffsetDateTime" -> zoned.toOffsetDateTime();
      case "ZonedDateTime" -> zoned;
      default -> throw new IllegalArgumentException(type);
    };
  }

  /** Returns the usual value two times in three, and otherwise one of the others. */
  @SafeVarargs
  private <T> T pick(T usual, T... others) {
    return random.nextInt(3) > 0 ? usual : others[random.nextInt(others.length)];
  }
}
