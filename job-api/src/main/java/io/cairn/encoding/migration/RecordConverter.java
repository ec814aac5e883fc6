package io.cairn.encoding.migration;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.migration.Conversion.Field;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a record, whose bytes docs/internals/formats.md describes. This class is immutable.
 *
 * <p>The old components are converted in their stored order into a buffer, and are then copied out
 * of it in their new order.
 */
final class RecordConverter implements Converter {
  private static final int WITH_NULLS = 255;
  private static final int PARTIAL_CHANGE = 2;
  private static final byte[] EMPTY_OPTIONAL = {0};

  private final List<Field> fields;
  private final List<Converter> ofSources;

  /** For each field, the bytes that it gets without a stored value, or null if it is then null. */
  private final byte[] @Nullable [] substitutes;

  private final List<Converter> ofFields;

  /**
   * Creates a converter.
   *
   * @param ofSources for each old component, the converter of its field, or one that skips it
   */
  RecordConverter(List<Field> fields, List<Converter> ofFields, List<Converter> ofSources) {
    this.fields = fields;
    this.ofFields = ofFields;
    this.ofSources = ofSources;
    this.substitutes = new byte[fields.size()][];
    for (int i = 0; i < substitutes.length; i++) {
      Field field = fields.get(i);
      if (field.source() == Field.ADDED) {
        substitutes[i] = HexFormat.of().parseHex(field.initial());
      } else if (field.conversion() instanceof Conversion.Wrap) {
        substitutes[i] = EMPTY_OPTIONAL;
      }
    }
  }

  /** The header of a stored record. */
  record Header(int components, BitSet nulls) {
    static Header read(ByteReader in, int most) throws IOException {
      int first = in.readUnsignedByte();
      int components = first == WITH_NULLS ? in.readUnsignedByte() : first;
      if (components > most) {
        throw new IOException("a record has " + components + " components, not " + most);
      }
      int length = first == WITH_NULLS ? bytesForBits(components) : 0;
      return new Header(components, BitSet.valueOf(DeclaredBytes.read(in, length)));
    }

    void write(ByteWriter out) {
      if (!nulls.isEmpty()) {
        out.writeByte(WITH_NULLS);
      }
      out.writeByte(components);
      if (!nulls.isEmpty()) {
        out.write(Arrays.copyOf(nulls.toByteArray(), bytesForBits(components)));
      }
    }

    private static int bytesForBits(int bits) {
      return (bits + Byte.SIZE - 1) / Byte.SIZE;
    }
  }

  @Override
  public void convert(ByteReader in, ByteWriter out) throws IOException {
    Header header = Header.read(in, ofSources.size());
    ByteWriter buffer = new ByteWriter();
    int[] ends = new int[header.components() + 1];
    for (int i = 0; i < header.components(); i++) {
      if (!header.nulls().get(i)) {
        ofSources.get(i).convert(in, buffer);
      }
      ends[i + 1] = buffer.length();
    }
    BitSet nulls = new BitSet();
    for (int i = 0; i < substitutes.length; i++) {
      nulls.set(i, substitutes[i] == null && header.nulls().get(fields.get(i).source()));
    }
    new Header(substitutes.length, nulls).write(out);
    for (int i = 0; i < substitutes.length; i++) {
      int source = fields.get(i).source();
      byte[] substitute = substitutes[i];
      if (source == Field.ADDED || source >= header.components()) {
        // A record may lack the Optional components that were added at its end.
        byte[] given = source == Field.ADDED && substitute != null ? substitute : EMPTY_OPTIONAL;
        ofFields.get(i).convert(new ByteReader(given, 0, given.length), out);
      } else if (!header.nulls().get(source)) {
        out.write(buffer.bytes(), ends[source], ends[source + 1] - ends[source]);
      } else if (substitute != null) {
        out.write(substitute);
      }
    }
  }

  /**
   * Converts a {@code Change} of such records. A partial change does not know the value of an added
   * component.
   */
  void convertChange(ByteReader in, ByteWriter out) throws IOException {
    int flags = in.readUnsignedByte();
    out.writeByte(flags);
    if ((flags & PARTIAL_CHANGE) == 0) {
      convert(in, out);
      return;
    }
    byte[] @Nullable [] known = new byte[ofSources.size()][];
    for (int left = in.readUnsignedByte(); left > 0; left--) {
      int source = in.readUnsignedByte();
      if (source >= known.length) {
        throw new IOException("a change has a component at position " + source);
      }
      ByteWriter value = new ByteWriter();
      ofSources.get(source).convert(in, value);
      known[source] = value.copy();
    }
    ByteWriter values = new ByteWriter();
    int count = 0;
    for (int i = 0; i < fields.size(); i++) {
      byte[] value = fields.get(i).source() == Field.ADDED ? null : known[fields.get(i).source()];
      if (value != null) {
        values.writeByte(i);
        values.write(value);
        count++;
      }
    }
    out.writeByte(count);
    out.write(values.bytes(), 0, values.length());
  }
}
