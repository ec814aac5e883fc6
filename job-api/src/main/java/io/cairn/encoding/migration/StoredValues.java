package io.cairn.encoding.migration;

import io.cairn.api.Internal;
import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.migration.Conversion.Copy;
import io.cairn.encoding.migration.Conversion.Parts;
import io.cairn.encoding.migration.SchemaHistory.Version;
import io.cairn.encoding.typed.DeclaredType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Brings the stored values of one state to its present schema, whichever version of its {@link
 * SchemaHistory} they have. This class is immutable.
 *
 * <p>The methods take the key of the value's row, because the nodes of a window's tree differ by
 * their level.
 */
@Internal
public final class StoredValues {
  private static final int TAG_BYTES = Long.BYTES;
  private static final String NODE = "pane-node";
  private static final int NODE_SLOTS = 4;
  private static final int LONG_SLOT = 255;

  private final long tag;
  private final byte[] tagBytes;
  private final boolean isList;
  private final Map<Long, RowConverter> older = new HashMap<>();
  private final List<String> unusedCode = new ArrayList<>();
  private @Nullable MissingCodeException missing;

  /** The length of the shortest value with a tag. Any 8 bytes may be a plain number. */
  private int leastTaggedBytes = TAG_BYTES;

  private interface RowConverter {
    byte[] convert(byte[] row, ByteReader value) throws IOException;
  }

  /**
   * Prepares the conversions. One that needs code which is missing fails when it is used.
   *
   * @param type the type of the state, such as {@code map<K,V>}, or null without the job's code
   */
  public StoredValues(SchemaHistory history, @Nullable DeclaredType type) {
    this.tag = history.tag;
    this.tagBytes =
        history.isTagged() ? ByteBuffer.allocate(TAG_BYTES).putLong(tag).array() : new byte[0];
    this.isList = history.schema.startsWith("list<");
    Converters converters = new Converters(type);
    for (Version version : history.older) {
      try {
        older.put(version.tag(), converter(version.conversion(), converters, type));
      } catch (MissingCodeException e) {
        missing = e;
        older.put(
            version.tag(),
            (row, value) -> {
              throw e;
            });
      }
      if (version.tag() == SchemaHistory.PLAIN
          && version.schema().matches(".*[<,](long|double|date|time)>")) {
        leastTaggedBytes = TAG_BYTES + 1;
      }
    }
    for (DeclaredType part : type == null ? List.<DeclaredType>of() : type.all()) {
      for (DeclaredType.Migration function : part.migrations()) {
        if (!converters.uses(function)) {
          unusedCode.add(MissingCodeException.function(function.from().schema()));
        }
      }
      for (DeclaredType other : part.members().others()) {
        String schema = other.schema().text();
        if (!history.schema.contains(schema)
            && history.older.stream().noneMatch(version -> version.schema().contains(schema))
            && history.steps.stream().anyMatch(step -> step.schema().contains(schema))) {
          unusedCode.add(MissingCodeException.serializer(other.schema()));
        }
      }
    }
  }

  private static RowConverter converter(
      Conversion ofState, Converters converters, @Nullable DeclaredType state)
      throws MissingCodeException {
    int last = ofState instanceof Parts parts ? parts.parts().size() - 1 : -1;
    Conversion conversion = ofState instanceof Parts parts ? parts.parts().get(last) : ofState;
    if (conversion instanceof Copy) {
      return (row, value) -> DeclaredBytes.read(value, value.remaining());
    }
    DeclaredType type = Converters.part(state, last);
    if (conversion instanceof Parts node && node.word().equals(NODE)) {
      Converter accumulators = converters.of(node.parts().get(0), Converters.part(type, 0), false);
      return (row, value) -> convertNode(row[row.length - 1 - Long.BYTES], value, accumulators);
    }
    Converter converter = converters.of(conversion, type, false);
    return (row, value) -> converter.convertAll(value);
  }

  /**
   * Converts a node of a window's tree. The header of the tree holds no accumulator. An inner node
   * loses its summaries, because converting a merge of accumulators may give another result than
   * merging converted ones. The window computes them again.
   */
  private static byte[] convertNode(int level, ByteReader in, Converter accumulators)
      throws IOException {
    if (level < 0) {
      return DeclaredBytes.read(in, in.remaining());
    }
    ByteWriter out = new ByteWriter();
    int flags = in.readUnsignedByte();
    out.writeByte(flags);
    for (int left = Integer.bitCount(flags % (1 << NODE_SLOTS)); left > 0; left--) {
      int length = in.readUnsignedByte();
      if (length == 0 || level > 0) {
        in.skipFully(length == LONG_SLOT ? in.readInt() : Math.max(0, length - 1));
        out.writeByte(0);
        continue;
      }
      byte[] old = DeclaredBytes.read(in, length == LONG_SLOT ? in.readInt() : length - 1);
      byte[] value = accumulators.convertAll(old);
      out.writeByte(Math.min(value.length + 1, LONG_SLOT));
      if (value.length + 1 >= LONG_SLOT) {
        out.writeInt(value.length);
      }
      out.write(value);
    }
    return out.copy();
  }

  /** Returns the code that some values may need, and that the given type lacks. */
  public Optional<String> missingCode() {
    return Optional.ofNullable(missing).map(Throwable::getMessage);
  }

  /** Returns the functions and former serializers that the type has, and no value needs. */
  public List<String> unusedCode() {
    return unusedCode.stream().distinct().toList();
  }

  /** Returns the bytes with which each new value begins. The caller must not change them. */
  public byte[] tag() {
    return tagBytes;
  }

  /** Returns whether a value has the present tag, and if so, moves the reader behind that tag. */
  public boolean skipCurrentTag(ByteReader value) {
    return value.remaining() >= leastTaggedBytes && value.skipIf(tag);
  }

  private long tagOf(byte[] value) {
    if (tag == SchemaHistory.PLAIN || value.length < leastTaggedBytes) {
      return SchemaHistory.PLAIN;
    }
    long first = ByteBuffer.wrap(value).getLong();
    return first == tag || older.containsKey(first) ? first : SchemaHistory.PLAIN;
  }

  /**
   * Returns one value in the present schema, without a tag.
   *
   * @throws MissingCodeException if the conversion needs code of the job that is missing
   */
  public byte[] plain(byte[] row, byte[] value) throws IOException {
    long found = tagOf(value);
    int start = found == SchemaHistory.PLAIN ? 0 : TAG_BYTES;
    if (found == tag) {
      return start == 0 ? value : Arrays.copyOfRange(value, start, value.length);
    }
    RowConverter converter = older.get(found);
    if (converter == null) {
      throw new IOException("a value has none of the state's schemas: the data is corrupt");
    }
    return converter.convert(row, new ByteReader(value, start, value.length));
  }

  /** Does the same as {@link #plain} for a whole row, which may hold the elements of a list. */
  public byte[] plainRow(byte[] row, byte[] content) throws IOException {
    return tag == SchemaHistory.PLAIN ? content : convertRow(row, content, new byte[0]);
  }

  /** Returns the content of a row with the present tag, which is equal if it has that already. */
  public byte[] currentRow(byte[] row, byte[] content) throws IOException {
    return !isList && tagOf(content) == tag ? content : convertRow(row, content, tagBytes);
  }

  private byte[] convertRow(byte[] row, byte[] content, byte[] prefix) throws IOException {
    ByteWriter out = new ByteWriter();
    if (!isList) {
      out.write(prefix);
      out.write(plain(row, content));
    }
    for (ByteReader in = new ByteReader(content, 0, content.length);
        isList && in.remaining() > 0; ) {
      byte[] element = plain(row, DeclaredBytes.read(in, in.readInt()));
      out.writeInt(prefix.length + element.length);
      out.write(prefix);
      out.write(element);
    }
    return out.copy();
  }
}
