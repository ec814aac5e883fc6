package io.cairn.statereader.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.FloatNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.encoding.typed.ValueSerializer;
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
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The forms of numbers, texts and times. Their bytes are read and written by the serializers that
 * jobs use. Each form also accepts its value as text, which is how a CSV file has it.
 */
final class Scalars {
  /** Limits the work that a number such as 1e999999999 causes. */
  private static final int MAX_DIGITS = 10_000;

  private static final Pattern SHORT_OFFSET =
      Pattern.compile("(T[0-9:.]+) ?([+-]\\d\\d):?(\\d\\d)?$");

  /** The forms of each schema: first as a whole value, and then as a component of a record. */
  private static final Map<String, List<Form>> FORMS = new HashMap<>();

  static {
    String whole = "a whole number of at most %d bits";
    add(Boolean.class, Shape.Scalar.BOOLEAN, "true or false", BooleanNode::valueOf, Scalars::truth);
    add(
        Byte.class,
        Shape.Scalar.INT,
        whole.formatted(8),
        v -> IntNode.valueOf(v),
        t -> number(t).byteValueExact());
    add(
        Short.class,
        Shape.Scalar.INT,
        whole.formatted(16),
        v -> IntNode.valueOf(v),
        t -> number(t).shortValueExact());
    add(
        Integer.class,
        Shape.Scalar.INT,
        whole.formatted(32),
        IntNode::valueOf,
        t -> number(t).intValueExact());
    add(
        Long.class,
        Shape.Scalar.LONG,
        whole.formatted(64),
        LongNode::valueOf,
        t -> number(t).longValueExact());
    String decimal = "a number such as 1234.5";
    add(
        Float.class,
        Shape.Scalar.FLOAT,
        decimal,
        FloatNode::valueOf,
        t -> Float.valueOf(floating(t)));
    add(
        Double.class,
        Shape.Scalar.DOUBLE,
        decimal,
        DoubleNode::valueOf,
        t -> Double.valueOf(floating(t)));
    add(BigDecimal.class, Shape.Scalar.DECIMAL, decimal, DecimalNode::valueOf, Scalars::number);
    add(
        BigInteger.class,
        Shape.Scalar.DECIMAL,
        "a whole number",
        v -> DecimalNode.valueOf(new BigDecimal(v)),
        t -> number(t).toBigIntegerExact());
    add(String.class, Shape.Scalar.STRING, "a text", TextNode::valueOf, t -> t);
    add(Character.class, Shape.Scalar.STRING, "one character", Scalars::text, Scalars::character);
    add(
        byte[].class,
        Shape.Scalar.BYTES,
        "bytes such as 0x0a1f",
        JsonText::hex,
        t -> JsonText.bytes(text(t)));
    add(UUID.class, Shape.Scalar.UUID, "a UUID", Scalars::text, Scalars::uuid);
    add(
        Duration.class,
        Shape.Scalar.STRING,
        "a duration such as PT1H30M",
        Scalars::text,
        Duration::parse);
    String moment = "a time with its zone, such as 2026-03-31T14:30:00Z";
    add(Instant.class, Shape.Scalar.INSTANT, moment, TimeNode::new, Scalars::instant);
    add(
        OffsetDateTime.class,
        Shape.Scalar.STRING,
        moment,
        v -> text(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(v)),
        t -> OffsetDateTime.parse(iso(t)));
    add(
        ZonedDateTime.class,
        Shape.Scalar.STRING,
        moment,
        v -> text(DateTimeFormatter.ISO_ZONED_DATE_TIME.format(v)),
        t -> ZonedDateTime.parse(iso(t)));
    add(
        LocalDate.class,
        Shape.Scalar.DATE,
        "a date such as 2026-03-31",
        TimeNode::new,
        t -> LocalDate.parse(t.strip()));
    add(
        LocalTime.class,
        Shape.Scalar.TIME,
        "a time such as 14:30:00",
        TimeNode::new,
        t -> LocalTime.parse(t.strip()));
    add(
        LocalDateTime.class,
        Shape.Scalar.DATETIME,
        "a time such as 2026-03-31T14:30:00",
        TimeNode::new,
        t -> LocalDateTime.parse(iso(t)));
  }

  /** The form of a time that is stored as milliseconds since 1970. */
  static final Form MILLIS =
      form(
          Serializers.longs(),
          Shape.Scalar.INSTANT,
          "a time such as 2026-03-31T14:30:00Z, or milliseconds since 1970",
          millis -> new TimeNode(Instant.ofEpochMilli(millis)),
          text -> text.matches("-?\\d+") ? Long.parseLong(text) : instant(text).toEpochMilli());

  private Scalars() {}

  /**
   * Returns the form of a schema such as {@code long}, or null if it is not a scalar.
   *
   * @param inRecord whether the value is within a record, where lengths are varints
   */
  static @Nullable Form find(String schema, boolean inRecord) {
    List<Form> forms = FORMS.get(schema);
    return forms == null ? null : forms.get(inRecord ? 1 : 0);
  }

  /** Returns the form of a scalar that is not within a record. */
  static Form of(String schema) {
    return Objects.requireNonNull(find(schema, false), schema);
  }

  private static <T> void add(
      Class<T> type,
      Shape shape,
      String what,
      Function<T, JsonNode> show,
      Function<String, T> parse) {
    ValueSerializer<T> component = new ValueSerializer<>(type);
    Serializer<T> within = Serializers.of(component.schema(), component::write, component::read);
    FORMS.put(
        component.schema(),
        List.of(
            form(Serializers.of(type), shape, what, show, parse),
            form(within, shape, what, show, parse)));
  }

  private static <T> Form form(
      Serializer<T> bytes,
      Shape shape,
      String what,
      Function<T, JsonNode> show,
      Function<String, T> parse) {
    return new Form(
        shape,
        in -> show.apply(bytes.read(in)),
        (value, out) -> {
          boolean emptyText = shape == Shape.Scalar.STRING && JsonText.isBlank(value);
          if (!value.isValueNode() || (value.isNull() && !emptyText)) {
            throw BadValueException.expected(what, value);
          }
          try {
            bytes.write(parse.apply(emptyText ? "" : value.asText()), out);
          } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw BadValueException.expected(what, value);
          }
        });
  }

  private static JsonNode text(Object value) {
    return TextNode.valueOf(value.toString());
  }

  private static BigDecimal number(String text) {
    BigDecimal number = text.length() > MAX_DIGITS ? null : new BigDecimal(text.strip());
    if (number == null || Math.abs((long) number.scale()) > MAX_DIGITS) {
      throw new NumberFormatException("too many digits");
    }
    return number;
  }

  /** Returns a number as Java spells it, and refuses what only Java accepts, such as 1d. */
  private static String floating(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "nan", "-nan" -> "NaN";
      case "inf", "infinity" -> "Infinity";
      case "-inf", "-infinity" -> "-Infinity";
      default -> number(text).signum() == 0 ? text : number(text).toString();
    };
  }

  private static boolean truth(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "yes", "1" -> true;
      case "false", "no", "0" -> false;
      default -> throw new IllegalArgumentException(text);
    };
  }

  private static char character(String text) {
    if (text.length() != 1) {
      throw new IllegalArgumentException(text);
    }
    return text.charAt(0);
  }

  private static UUID uuid(String text) {
    UUID id = UUID.fromString(text.strip());
    if (!id.toString().equalsIgnoreCase(text.strip())) {
      throw new IllegalArgumentException(text);
    }
    return id;
  }

  private static Instant instant(String text) {
    String iso = iso(text);
    // Only Instant.parse reaches Instant.MAX, and only the other accepts a time without seconds.
    return iso.matches(".*T\\d+:\\d+:.*Z")
        ? Instant.parse(iso)
        : OffsetDateTime.parse(iso).toInstant();
  }

  /** Converts the times of SQL, such as {@code 2026-03-31 14:30:00+02}, to ISO 8601. */
  private static String iso(String text) {
    return SHORT_OFFSET
        .matcher(text.strip().replaceFirst("(?<=-\\d\\d) ", "T"))
        .replaceFirst(
            m -> m.group(1) + m.group(2) + ":" + Objects.requireNonNullElse(m.group(3), "00"));
  }
}
