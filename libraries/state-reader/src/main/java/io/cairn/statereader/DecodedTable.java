package io.cairn.statereader;

import io.cairn.api.bare.TableDecoder;
import io.cairn.statereader.values.DecodedValues;
import io.cairn.statereader.values.ValueCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * The layout of a Flink job's table that a {@link TableDecoder} has described. It can only be read.
 *
 * <p>Between the key group and the key, a row has the length of its prefix, and a timer also its
 * time. These take the place of the {@linkplain #time time} by which Cairn's own rows may be
 * ordered. In an entry, the number is the window or the time of a timer. The sub-key is the index
 * in a list, the key in a map, or the window of a timer.
 */
final class DecodedTable extends StateLayout {
  private static final int PREFIX_AT = Short.BYTES + Integer.BYTES;
  private static final byte[] NOTHING = {};

  private final TableDecoder.Table table;
  private final TableDecoder.Type keys;

  DecodedTable(String name, TableDecoder.Table table, TableDecoder.Type keys) {
    super(name, schemaOf(table), kindOf(table), partsOf(table));
    this.table = table;
    this.keys = keys;
  }

  private static String schemaOf(TableDecoder.Table table) {
    StringJoiner types = new StringJoiner(", ", wordOf(table) + "<", ">").setEmptyValue("timers");
    table.mapKeys().ifPresent(type -> types.add(type.name()));
    table.values().ifPresent(type -> types.add(type.name()));
    return types + table.windows().map(type -> " for each " + type.name()).orElse("");
  }

  private static String wordOf(TableDecoder.Table table) {
    return table.values().isEmpty() ? "timers" : table.kind().name().toLowerCase(Locale.ROOT);
  }

  /** A state with windows has several entries for a key, so it is shown like a map. */
  private static Kind kindOf(TableDecoder.Table table) {
    return switch (table.kind()) {
      case VALUE -> table.windows().isEmpty() ? Kind.VALUE : Kind.MAP;
      case LIST -> Kind.LIST;
      case MAP -> Kind.MAP;
      case EVENT_TIMERS, PROCESSING_TIMERS -> Kind.TIMERS;
    };
  }

  private static List<Part> partsOf(TableDecoder.Table table) {
    List<Part> parts = new ArrayList<>();
    boolean isTimer = table.values().isEmpty();
    if (isTimer) {
      parts.add(new Part("at", ValueCodec.of("epoch-millis"), Entry::number));
    }
    table
        .windows()
        .map(DecodedValues::codec)
        .ifPresent(
            codec -> parts.add(new Part("window", codec, isTimer ? Entry::subKey : Entry::number)));
    if (table.kind() == TableDecoder.Kind.LIST) {
      parts.add(new Part("index", ValueCodec.of("long"), Entry::subKey));
    }
    table
        .mapKeys()
        .map(DecodedValues::codec)
        .ifPresent(codec -> parts.add(new Part("key", codec, Entry::subKey)));
    table
        .values()
        .map(DecodedValues::codec)
        .ifPresent(codec -> parts.add(new Part("value", codec, Entry::value)));
    return parts;
  }

  boolean isInEventTime() {
    return table.kind() == TableDecoder.Kind.EVENT_TIMERS;
  }

  @Override
  public String title() {
    return table.title();
  }

  @Override
  public String kindForUsers() {
    return wordOf(table) + (table.windows().isEmpty() ? "" : " by window");
  }

  @Override
  boolean showsOnlyValues() {
    return table.windows().isEmpty() && super.showsOnlyValues();
  }

  @Override
  public boolean isOrderedByTime() {
    return table.bytesAfterKey() < 0;
  }

  private int keyAt() {
    return PREFIX_AT + (kind() == Kind.TIMERS ? Long.BYTES : 0);
  }

  private int endOfKey(byte[] row) {
    if (!isOrderedByTime()) {
      return endOfPrefix(row) - table.bytesAfterKey();
    }
    try {
      return keys.end(row, keyAt());
    } catch (IOException e) {
      throw new InspectException("a key of " + title() + " cannot be read: " + e.getMessage());
    }
  }

  private static int endOfPrefix(byte[] row) {
    return PREFIX_AT + ByteBuffer.wrap(row).getInt(Short.BYTES);
  }

  @Override
  public byte[] key(byte[] row) {
    return Arrays.copyOfRange(row, keyAt(), endOfKey(row));
  }

  /** Compares a row with the result of {@link #prefix}. No key is the beginning of another. */
  @Override
  public int compareKeys(byte[] row, byte[] prefix) {
    return Arrays.compareUnsigned(
        row, 0, Math.min(row.length, prefix.length), prefix, 0, prefix.length);
  }

  @Override
  long time(byte[] row) {
    return kind() == Kind.TIMERS
        ? ByteBuffer.wrap(row).getLong(PREFIX_AT) ^ Long.MIN_VALUE
        : endOfPrefix(row) - PREFIX_AT;
  }

  @Override
  byte[] prefix(int keyGroup, long time, byte[] key) {
    ByteBuffer row = ByteBuffer.allocate(keyAt() + key.length).putShort((short) keyGroup);
    if (kind() == Kind.TIMERS) {
      row.putInt(0).putLong(time ^ Long.MIN_VALUE);
    } else {
      row.putInt(isOrderedByTime() ? (int) Math.max(0, time) : key.length + table.bytesAfterKey());
    }
    return row.put(key).array();
  }

  @Override
  public boolean entries(byte[] row, byte[] value, EntryVisitor visitor) throws IOException {
    if (kind() == Kind.TIMERS) {
      byte[] window = Arrays.copyOfRange(row, endOfKey(row), row.length);
      return visitor.visit(new Entry(bytes(time(row)), window, NOTHING));
    }
    byte[] window = Arrays.copyOfRange(row, endOfKey(row), endOfPrefix(row));
    if (kind() != Kind.LIST) {
      return visitor.visit(
          new Entry(window, Arrays.copyOfRange(row, endOfPrefix(row), row.length), value));
    }
    for (int at = 0, index = 0; at < value.length; index++) {
      int end = table.values().orElseThrow().end(value, at + 1);
      if (!visitor.visit(new Entry(window, bytes(index), Arrays.copyOfRange(value, at + 1, end)))) {
        return false;
      }
      at = end;
    }
    return true;
  }
}
