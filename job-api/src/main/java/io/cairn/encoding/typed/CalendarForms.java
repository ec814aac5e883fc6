package io.cairn.encoding.typed;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;

/**
 * The binary formats of the date and time classes of {@code java.time}. A value is written as up to
 * four fields: the day since 1970, the nanosecond of the day, the offset in seconds, and the zone
 * id. Each class writes only the fields that it has.
 */
final class CalendarForms {

  private CalendarForms() {}

  /** Returns the classes that have a format here. */
  static List<Class<?>> types() {
    return List.of(
        LocalDate.class,
        LocalTime.class,
        LocalDateTime.class,
        OffsetDateTime.class,
        ZonedDateTime.class);
  }

  /** Returns the format of one of the {@link #types}. */
  static ValueForm of(Class<?> type) {
    if (type == LocalDate.class) {
      return form("date", LocalDate.class, CalendarForms::write, CalendarForms::date);
    } else if (type == LocalTime.class) {
      return form("time", LocalTime.class, CalendarForms::write, CalendarForms::time);
    } else if (type == LocalDateTime.class) {
      return form("datetime", LocalDateTime.class, CalendarForms::write, CalendarForms::dateTime);
    } else if (type == OffsetDateTime.class) {
      return form(
          "offsetdatetime",
          OffsetDateTime.class,
          (value, out) -> {
            write(value.toLocalDateTime(), out);
            out.writeInt(value.getOffset().getTotalSeconds());
          },
          in -> OffsetDateTime.of(dateTime(in), ZoneOffset.ofTotalSeconds(in.readInt())));
    }
    return form(
        "zoneddatetime",
        ZonedDateTime.class,
        (value, out) -> {
          write(value.toLocalDateTime(), out);
          out.writeInt(value.getOffset().getTotalSeconds());
          out.writeUTF(value.getZone().getId());
        },
        in -> {
          LocalDateTime local = dateTime(in);
          ZoneOffset offset = ZoneOffset.ofTotalSeconds(in.readInt());
          return ZonedDateTime.ofLocal(local, ZoneId.of(in.readUTF()), offset);
        });
  }

  private static <T> ValueForm form(
      String word, Class<T> type, ValueForm.Writer<T> writer, ValueForm.Reader<T> reader) {
    return ValueForm.of(
        word,
        type,
        writer,
        in -> {
          try {
            return reader.read(in);
          } catch (DateTimeException e) {
            throw new IOException("invalid " + word + ": the data is corrupt", e);
          }
        });
  }

  private static void write(LocalDate day, DataOutput out) throws IOException {
    out.writeLong(day.toEpochDay());
  }

  private static void write(LocalTime time, DataOutput out) throws IOException {
    out.writeLong(time.toNanoOfDay());
  }

  private static void write(LocalDateTime time, DataOutput out) throws IOException {
    write(time.toLocalDate(), out);
    write(time.toLocalTime(), out);
  }

  private static LocalDate date(DataInput in) throws IOException {
    return LocalDate.ofEpochDay(in.readLong());
  }

  private static LocalTime time(DataInput in) throws IOException {
    return LocalTime.ofNanoOfDay(in.readLong());
  }

  private static LocalDateTime dateTime(DataInput in) throws IOException {
    return LocalDateTime.of(date(in), time(in));
  }
}
