package io.cairn.encoding.typed;

import static java.util.Map.entry;

import io.cairn.api.Default;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Turns the text of a {@link Default} into a value. */
final class Defaults {
  /**
   * How the values of a class are written as text.
   *
   * @param zero what an empty text stands for
   */
  private record Syntax(String zero, Function<String, Object> parser) {}

  private static final Map<Class<?>, Syntax> SCALARS =
      Map.ofEntries(
          entry(Boolean.class, new Syntax("false", Defaults::truth)),
          entry(Byte.class, new Syntax("0", Byte::valueOf)),
          entry(Short.class, new Syntax("0", Short::valueOf)),
          entry(Character.class, new Syntax("\0", Defaults::character)),
          entry(Integer.class, new Syntax("0", Integer::valueOf)),
          entry(Long.class, new Syntax("0", Long::valueOf)),
          entry(Float.class, new Syntax("0", Float::valueOf)),
          entry(Double.class, new Syntax("0", Double::valueOf)),
          entry(BigInteger.class, new Syntax("0", BigInteger::new)),
          entry(BigDecimal.class, new Syntax("0", BigDecimal::new)),
          entry(String.class, new Syntax("", text -> text)),
          entry(byte[].class, new Syntax("", HexFormat.of()::parseHex)),
          entry(UUID.class, new Syntax("0-0-0-0-0", UUID::fromString)),
          entry(Duration.class, new Syntax("PT0S", Duration::parse)),
          entry(Instant.class, new Syntax("1970-01-01T00:00:00Z", Instant::parse)),
          entry(LocalDate.class, new Syntax("1970-01-01", LocalDate::parse)),
          entry(LocalTime.class, new Syntax("00:00", LocalTime::parse)),
          entry(LocalDateTime.class, new Syntax("1970-01-01T00:00", LocalDateTime::parse)),
          entry(OffsetDateTime.class, new Syntax("1970-01-01T00:00Z", OffsetDateTime::parse)),
          entry(ZonedDateTime.class, new Syntax("1970-01-01T00:00Z", ZonedDateTime::parse)));

  private static final Map<Type, Object> EMPTY =
      Map.of(
          Optional.class, Optional.empty(),
          List.class, List.of(),
          Set.class, Set.of(),
          Map.class, Map.of());

  private Defaults() {}

  /**
   * Returns a component's default. A component without the annotation is zero, false or empty.
   *
   * @throws IllegalArgumentException if the text is no value of the component's type
   */
  static Object of(RecordComponent component) {
    Default declared = component.getAnnotation(Default.class);
    return parse(component.getGenericType(), declared == null ? "" : declared.value());
  }

  private static Object parse(Type type, String text) {
    if (type instanceof ParameterizedType container) {
      Object empty = EMPTY.get(container.getRawType());
      if (empty instanceof Optional && !text.isEmpty()) {
        return Optional.of(parse(container.getActualTypeArguments()[0], text));
      }
      if (empty == null || !text.isEmpty()) {
        throw new IllegalArgumentException("a collection can only begin empty; leave out the text");
      }
      return empty;
    }
    Class<?> plain = MethodType.methodType((Class<?>) type).wrap().returnType();
    Syntax syntax = SCALARS.get(plain);
    if (syntax == null) {
      return plain.isEnum() ? constant(plain, text) : composite(plain, text);
    }
    try {
      return syntax.parser().apply(text.isEmpty() ? syntax.zero() : text);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IllegalArgumentException(
          "'" + text + "' is no " + ((Class<?>) type).getSimpleName(), e);
    }
  }

  private static Object composite(Class<?> type, String text) {
    if (type.isRecord() && text.isEmpty()) {
      return RecordComponents.of(type.asSubclass(Record.class))
          .build(Arrays.stream(type.getRecordComponents()).map(Defaults::of).toArray());
    }
    throw new IllegalArgumentException(
        type.isRecord()
            ? "a record takes the defaults of its components; leave out the text"
            : type.getSimpleName() + " has no default; use an Optional, or migratedFrom");
  }

  private static Object constant(Class<?> type, String text) {
    for (Object constant : type.getEnumConstants()) {
      if (((Enum<?>) constant).name().equals(text)) {
        return constant;
      }
    }
    throw new IllegalArgumentException(
        "it must name one of " + Arrays.toString(type.getEnumConstants()));
  }

  private static Object truth(String text) {
    if (!text.equals("true") && !text.equals("false")) {
      throw new IllegalArgumentException(text);
    }
    return Boolean.valueOf(text);
  }

  private static Object character(String text) {
    if (text.length() != 1) {
      throw new IllegalArgumentException(text);
    }
    return text.charAt(0);
  }
}
