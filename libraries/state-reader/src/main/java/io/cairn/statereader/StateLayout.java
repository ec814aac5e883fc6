package io.cairn.statereader;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.api.Serializer;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.statereader.values.ValueCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Says how the rows of one keyed state are laid out, and converts them to entries and back. An
 * <em>entry</em> is a value, an element of a list, an entry of a map, or a timer.
 */
public sealed class StateLayout permits DecodedTable {
  private static final int GROUP_BYTES = Short.BYTES;
  private static final byte[] NOTHING = {};
  private static final String TABLE_SCHEMA = "rows of ";
  private static final String TTL_SCHEMA = "pair(long,";

  /** The kinds of state, each with the names of its entries' parts. An empty name means none. */
  public enum Kind {
    VALUE("", "", "value"),
    LIST("index", "", "value"),
    MAP("", "key", "value"),
    /** A map for each period of time, as joins and states with a TTL have. */
    SPANS("span", "key", "value"),
    TIMERS("at", "name", ""),
    /** Bytes that belong to a task and not to a key, such as an outbox. */
    BLOCKS("", "", "value"),
    /** The rows of another engine, such as Flink. */
    TABLE("key_group", "key", "value");

    private final String number;
    private final String subKey;
    private final String value;

    Kind(String number, String subKey, String value) {
      this.number = number;
      this.subKey = subKey;
      this.value = value;
    }

    /** Returns the kind as users see it. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One entry, in bytes. A part that its kind lacks is empty.
   *
   * @param number the span, the time of a timer, the index in a list, or the key group of a table
   * @param subKey the key in a map, or the name of a timer as a string
   */
  @SuppressWarnings("ArrayRecordComponent") // Nothing changes the arrays or compares entries.
  public record Entry(byte[] number, byte[] subKey, byte[] value) {}

  /** One part of the entries. */
  public record Part(String name, ValueCodec codec, Function<Entry, byte[]> bytes) {}

  /** Receives entries, and returns false to get no more. */
  public interface EntryVisitor {
    boolean visit(Entry entry) throws IOException;
  }

  private final String name;
  private final String schema;
  private final Kind kind;
  private final boolean hasTtl;
  private final List<Part> parts = new ArrayList<>();

  /** Describes a state by its recorded schema. The job's own serializers are given by schema. */
  public StateLayout(String name, String schema, Map<String, Serializer<?>> custom) {
    this.name = name;
    this.schema = schema;
    int open = schema.indexOf('<');
    String word = schema.startsWith(TABLE_SCHEMA) || open < 0 ? "table" : schema.substring(0, open);
    this.kind = kindOf(word);
    String content = kind == Kind.TABLE ? "?" : schema.substring(open + 1, schema.length() - 1);
    String subKey = kind == Kind.TIMERS ? "string" : "?";
    if (kind == Kind.MAP || kind == Kind.SPANS) {
      int comma = firstComma(content);
      subKey = content.substring(0, comma);
      content = content.substring(comma + 1);
    }
    this.hasTtl = kind == Kind.SPANS && content.startsWith(TTL_SCHEMA);
    if (hasTtl) {
      content = "expiring(" + content.substring(TTL_SCHEMA.length());
    }
    add(kind.number, kind == Kind.TIMERS ? "epoch-millis" : "long", custom, Entry::number);
    add(kind.subKey, subKey, custom, Entry::subKey);
    add(kind.value, content, custom, Entry::value);
  }

  /** Describes a state that has no schema of Cairn's. */
  StateLayout(String name, String schema, Kind kind, List<Part> parts) {
    this.name = name;
    this.schema = schema;
    this.kind = kind;
    this.hasTtl = false;
    this.parts.addAll(parts);
  }

  private Kind kindOf(String word) {
    for (Kind one : Kind.values()) {
      if (one.word().equals(word.equals("timed") ? "timers" : word)) {
        return one;
      }
    }
    throw new InspectException(
        "the state " + name + " is of the unknown kind '" + word + "': use a newer release");
  }

  private static int firstComma(String schemas) {
    for (int at = 0, depth = 0; at < schemas.length(); at++) {
      char c = schemas.charAt(at);
      depth += "<({".indexOf(c) >= 0 ? 1 : ">)}".indexOf(c) >= 0 ? -1 : 0;
      if (c == ',' && depth == 0) {
        return at;
      }
    }
    return schemas.indexOf(',');
  }

  private void add(
      String part, String of, Map<String, Serializer<?>> custom, Function<Entry, byte[]> bytes) {
    if (!part.isEmpty()) {
      parts.add(new Part(part, ValueCodec.of(of, custom), bytes));
    }
  }

  /** Returns the name under which the state is stored. */
  public String name() {
    return name;
  }

  /** Returns the name that the job gave the state. Only that of a table differs from its own. */
  public String title() {
    return schema.startsWith(TABLE_SCHEMA) ? schema.substring(TABLE_SCHEMA.length()) : name;
  }

  /** Returns the recorded schema. */
  public String schema() {
    return schema;
  }

  /** Returns the kind of state. */
  public Kind kind() {
    return kind;
  }

  boolean hasTtl() {
    return hasTtl;
  }

  /** Returns the kind as users know it. They do not know that a TTL keeps its entries in spans. */
  public String kindForUsers() {
    return hasTtl ? "with TTL" : kind.word();
  }

  /** Returns the parts of each entry. */
  public List<Part> parts() {
    return parts;
  }

  /** Returns the codec of the last part, which is the value of all kinds but timers. */
  public ValueCodec values() {
    return parts.get(parts.size() - 1).codec();
  }

  /** Returns whether the rows of a key group are ordered by time, and only then by key. */
  public boolean isOrderedByTime() {
    return kind == Kind.SPANS || kind == Kind.TIMERS;
  }

  /** Returns the key group of a row. */
  public static int keyGroup(byte[] row) {
    return (row[0] & 0xff) << Byte.SIZE | (row[1] & 0xff);
  }

  /** Returns the key before all rows of a key group. */
  public static byte[] groupStart(int keyGroup) {
    return new byte[] {(byte) (keyGroup >> Byte.SIZE), (byte) keyGroup};
  }

  private int lengthAt() {
    return GROUP_BYTES + (isOrderedByTime() ? Long.BYTES : 0);
  }

  private int keyEnd(byte[] row) {
    return lengthAt() + Integer.BYTES + ByteBuffer.wrap(row).getInt(lengthAt());
  }

  /** Returns the serialized key to which a row belongs. */
  public byte[] key(byte[] row) {
    return Arrays.copyOfRange(row, lengthAt() + Integer.BYTES, keyEnd(row));
  }

  /**
   * Returns the key group, the key's length and the key of a row. These bytes are the same in all
   * states, and their order is that of {@link #compareKeys}.
   */
  public byte[] owner(byte[] row) {
    byte[] key = key(row);
    return ByteBuffer.allocate(GROUP_BYTES + Integer.BYTES + key.length)
        .put(row, 0, GROUP_BYTES)
        .putInt(key.length)
        .put(key)
        .array();
  }

  /** Returns the serialized key within a result of {@link #owner}. */
  public static byte[] keyOf(byte[] owner) {
    return Arrays.copyOfRange(owner, GROUP_BYTES + Integer.BYTES, owner.length);
  }

  /** Compares the keys to which two rows belong, by key group, length and bytes. */
  public int compareKeys(byte[] one, byte[] other) {
    int order = Integer.compare(keyGroup(one), keyGroup(other));
    return order != 0
        ? order
        : Arrays.compareUnsigned(one, lengthAt(), keyEnd(one), other, lengthAt(), keyEnd(other));
  }

  /** Returns the span or the time of a row of a state that is ordered by time. */
  long time(byte[] row) {
    return ByteBuffer.wrap(row).getLong(GROUP_BYTES) ^ Long.MIN_VALUE;
  }

  /** Returns the start of the rows of a key. The time counts only if rows are ordered by it. */
  byte[] prefix(int keyGroup, long time, byte[] key) {
    ByteBuffer row = ByteBuffer.allocate(lengthAt() + Integer.BYTES + key.length);
    row.putShort((short) keyGroup);
    if (isOrderedByTime()) {
      row.putLong(time ^ Long.MIN_VALUE);
    }
    return row.putInt(key.length).put(key).array();
  }

  /** Returns the entry whose {@link #parts} have these bytes. */
  public Entry entryOf(List<byte[]> bytes) {
    Iterator<byte[]> next = bytes.iterator();
    return new Entry(
        kind.number.isEmpty() ? NOTHING : next.next(),
        kind.subKey.isEmpty() ? NOTHING : next.next(),
        kind.value.isEmpty() ? NOTHING : next.next());
  }

  /** Returns the key of the row that holds an entry. */
  public byte[] row(int keyGroup, byte[] key, Entry entry) {
    long time = isOrderedByTime() ? ByteBuffer.wrap(entry.number()).getLong() : 0;
    byte[] prefix = prefix(keyGroup, time, key);
    int skipped = kind == Kind.TIMERS ? Integer.BYTES : 0; // A row has a name without its length.
    int length = entry.subKey().length - skipped;
    return ByteBuffer.allocate(prefix.length + length)
        .put(prefix)
        .put(entry.subKey(), skipped, length)
        .array();
  }

  /** Visits the entries of a row. Returns false if the visitor has asked for no more. */
  public boolean entries(byte[] row, byte[] value, EntryVisitor visitor) throws IOException {
    if (kind == Kind.LIST || kind == Kind.BLOCKS) {
      ByteReader in = new ByteReader(value, 0, value.length);
      for (long index = 0; in.remaining() > 0; index++) {
        if (!visitor.visit(
            new Entry(bytes(index), NOTHING, DeclaredBytes.read(in, in.readInt())))) {
          return false;
        }
      }
      return true;
    }
    byte[] rest = Arrays.copyOfRange(row, keyEnd(row), row.length);
    if (kind == Kind.TIMERS) {
      rest = ByteBuffer.allocate(Integer.BYTES + rest.length).putInt(rest.length).put(rest).array();
    }
    byte[] number = kind == Kind.TABLE ? bytes(keyGroup(row)) : NOTHING;
    return visitor.visit(new Entry(isOrderedByTime() ? bytes(time(row)) : number, rest, value));
  }

  static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  boolean showsOnlyValues() {
    return kind == Kind.VALUE || kind == Kind.LIST || kind == Kind.BLOCKS;
  }

  /** Returns an entry for people: its value, or an object with its parts if it has several. */
  public JsonNode show(Entry entry) {
    if (showsOnlyValues()) {
      return values().show(entry.value());
    }
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    parts.forEach(part -> object.set(part.name(), part.codec().show(part.bytes().apply(entry))));
    return object;
  }
}
