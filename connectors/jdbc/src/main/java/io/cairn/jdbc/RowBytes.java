package io.cairn.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.api.Serializer;
import io.cairn.formats.mapping.OptionalType;
import io.cairn.formats.mapping.OtherType;
import io.cairn.formats.mapping.ScalarType;
import io.cairn.formats.mapping.ValueType;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the rows that a sink holds back until their checkpoint is complete. A row consists of
 * the id of its {@link Writing} (4 bytes), the number of values (2 bytes), and the values. Each
 * value is preceded by a letter for its type. Values are read back as the types that JDBC drivers
 * accept.
 */
final class RowBytes implements Serializer<Row> {

  /** The letters that mark the type of a value. */
  private static final char NULL = '0';

  private static final char BOOLEAN = 'b';
  private static final char WHOLE = 'i';
  private static final char FLOAT = 'f';
  private static final char DOUBLE = 'd';
  private static final char TEXT = 't';
  private static final char BYTES = 'o';
  private static final char DECIMAL = 'n';
  private static final char DAY = 'D';
  private static final char TIME = 'T';
  private static final char DAY_TIME = 'L';
  private static final char INSTANT = 'I';
  private static final char UUIDS = 'u';

  /**
   * The scalar Java types that cannot be written, because no column type for them is common to all
   * databases.
   */
  private static final List<Class<?>> WITHOUT_COLUMN =
      List.of(char.class, Character.class, ZonedDateTime.class, Duration.class);

  /** Returns whether a row can hold a value of this type. */
  static boolean canWrite(ValueType type) {
    if (type instanceof OptionalType optional) {
      return canWrite(optional.value());
    }
    if (type instanceof OtherType other) {
      return other.type() instanceof Class<?> plain && Number.class.isAssignableFrom(plain);
    }
    return type instanceof ScalarType scalar && !WITHOUT_COLUMN.contains(scalar.type());
  }

  @Override
  public String schema() {
    return "jdbc-row/1";
  }

  @Override
  public void write(Row row, DataOutput out) throws IOException {
    out.writeInt(row.writing());
    out.writeShort(row.values().size());
    for (Object value : row.values()) {
      writeValue(value, out);
    }
  }

  private static void writeValue(@Nullable Object value, DataOutput out) throws IOException {
    if (value == null) {
      out.writeByte(NULL);
    } else if (value instanceof Boolean truth) {
      out.writeByte(BOOLEAN);
      out.writeBoolean(truth);
    } else if (value instanceof Double number) {
      out.writeByte(DOUBLE);
      out.writeDouble(number);
    } else if (value instanceof Float number) {
      out.writeByte(FLOAT);
      out.writeFloat(number);
    } else if (value instanceof BigDecimal || value instanceof BigInteger) {
      out.writeByte(DECIMAL);
      text(value.toString(), out);
    } else if (value instanceof Number number) {
      out.writeByte(WHOLE);
      out.writeLong(number.longValue());
    } else if (value instanceof byte[] bytes) {
      out.writeByte(BYTES);
      bytes(bytes, out);
    } else {
      writeTime(value, out);
    }
  }

  private static void writeTime(Object value, DataOutput out) throws IOException {
    if (value instanceof LocalDate day) {
      out.writeByte(DAY);
      out.writeLong(day.toEpochDay());
    } else if (value instanceof LocalTime time) {
      out.writeByte(TIME);
      out.writeLong(time.toNanoOfDay());
    } else if (value instanceof LocalDateTime time) {
      out.writeByte(DAY_TIME);
      instant(time.toInstant(ZoneOffset.UTC), out);
    } else if (value instanceof Instant instant) {
      out.writeByte(INSTANT);
      instant(instant, out);
    } else if (value instanceof OffsetDateTime time) {
      out.writeByte(INSTANT);
      instant(time.toInstant(), out);
    } else if (value instanceof UUID id) {
      out.writeByte(UUIDS);
      out.writeLong(id.getMostSignificantBits());
      out.writeLong(id.getLeastSignificantBits());
    } else {
      out.writeByte(TEXT);
      text(value instanceof Enum<?> constant ? constant.name() : value.toString(), out);
    }
  }

  private static void instant(Instant instant, DataOutput out) throws IOException {
    out.writeLong(instant.getEpochSecond());
    out.writeInt(instant.getNano());
  }

  private static void text(String text, DataOutput out) throws IOException {
    bytes(text.getBytes(UTF_8), out);
  }

  private static void bytes(byte[] bytes, DataOutput out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  @Override
  public Row read(DataInput in) throws IOException {
    int writing = in.readInt();
    int count = in.readUnsignedShort();
    List<@Nullable Object> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(value((char) in.readUnsignedByte(), in));
    }
    return new Row(writing, values);
  }

  private static @Nullable Object value(char kind, DataInput in) throws IOException {
    return switch (kind) {
      case NULL -> null;
      case BOOLEAN -> in.readBoolean();
      case WHOLE -> in.readLong();
      case FLOAT -> in.readFloat();
      case DOUBLE -> in.readDouble();
      case TEXT -> text(in);
      case BYTES -> bytes(in);
      case DECIMAL -> new BigDecimal(text(in));
      case DAY -> LocalDate.ofEpochDay(in.readLong());
      case TIME -> LocalTime.ofNanoOfDay(in.readLong());
      case DAY_TIME -> LocalDateTime.ofInstant(instant(in), ZoneOffset.UTC);
      case INSTANT -> inUtc(instant(in));
      case UUIDS -> new UUID(in.readLong(), in.readLong());
      default -> throw new IOException("a value of kind '" + kind + "' is not known");
    };
  }

  /**
   * Converts an instant to UTC. An instant outside the range of {@code OffsetDateTime} is returned
   * unchanged, so that its row can later be reported as a bad record.
   */
  private static Object inUtc(Instant instant) {
    try {
      return instant.atOffset(ZoneOffset.UTC);
    } catch (DateTimeException beyondTheCalendar) {
      return instant;
    }
  }

  private static Instant instant(DataInput in) throws IOException {
    return Instant.ofEpochSecond(in.readLong(), in.readInt());
  }

  private static String text(DataInput in) throws IOException {
    return new String(bytes(in), UTF_8);
  }

  private static byte[] bytes(DataInput in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return bytes;
  }
}
