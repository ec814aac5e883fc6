package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the values of one Java type as a field of a protobuf message. Implementations
 * have no side effects, and any thread may call them.
 */
interface ValueFormat {
  /** Writes the field. A default value is left out, unless {@code always} is true. */
  void write(WireBuffer out, int field, Object value, boolean always);

  /**
   * Reads the value that follows the tag.
   *
   * @param before what this method returned when the same field last occurred in the message, or
   *     null if this is the field's first occurrence
   * @throws IllegalArgumentException when the value is out of bounds
   */
  Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException;

  /**
   * Returns the final value once the whole message has been read. {@code read} is null if the field
   * was absent.
   */
  Object finish(@Nullable Object read);

  /** Throws if the tag's wire type is not the expected one. */
  static void expect(int wireType, int tag) throws IOException {
    if (WireFormat.getTagWireType(tag) != wireType) {
      throw new IOException(
          "field " + WireFormat.getTagFieldNumber(tag) + " has the wrong wire type");
    }
  }

  /**
   * The format of values that are stored as numbers: integers, booleans, enum constants and ids.
   *
   * @param absent the default value, which is not written
   * @param bytes the fixed width of 4 or 8 bytes, or 0 for a varint
   */
  record Numbers(ToLongFunction<Object> to, LongFunction<Object> from, long absent, int bytes)
      implements ValueFormat {
    @Override
    public void write(WireBuffer out, int field, Object value, boolean always) {
      long number = to.applyAsLong(value);
      if (always || number != absent) {
        out.tag(field, wireType());
        put(out, number);
      }
    }

    private int wireType() {
      return switch (bytes) {
        case 0 -> WireFormat.WIRETYPE_VARINT;
        case Integer.BYTES -> WireFormat.WIRETYPE_FIXED32;
        default -> WireFormat.WIRETYPE_FIXED64;
      };
    }

    private void put(WireBuffer out, long number) {
      if (bytes == 0) {
        out.varint(number);
      } else {
        out.fixed(number, bytes);
      }
    }

    /** Writes the value without a tag, for a field that holds many numbers. */
    void put(WireBuffer out, Object value) {
      put(out, to.applyAsLong(value));
    }

    @Override
    public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
      expect(wireType(), tag);
      return take(in);
    }

    /** Reads a value without a tag. */
    Object take(CodedInputStream in) throws IOException {
      return from.apply(
          switch (bytes) {
            case 0 -> in.readRawVarint64();
            case Integer.BYTES -> in.readRawLittleEndian32();
            default -> in.readRawLittleEndian64();
          });
    }

    @Override
    public Object finish(@Nullable Object read) {
      return read == null ? from.apply(absent) : read;
    }
  }

  /** The format of values that are stored as strings, such as names and paths. */
  record Texts(Function<Object, byte[]> to, Function<String, Object> from) implements ValueFormat {
    /** The format of plain strings. */
    static final Texts PLAIN =
        new Texts(text -> ((String) text).getBytes(StandardCharsets.UTF_8), text -> text);

    @Override
    public void write(WireBuffer out, int field, Object value, boolean always) {
      byte[] bytes = to.apply(value);
      if (always || bytes.length > 0) {
        out.field(field, bytes);
      }
    }

    @Override
    public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
      expect(WireFormat.WIRETYPE_LENGTH_DELIMITED, tag);
      return from.apply(in.readStringRequireUtf8());
    }

    @Override
    public Object finish(@Nullable Object read) {
      return read == null ? from.apply("") : read;
    }
  }

  /** The format of values that are stored as bytes. */
  record Bytes(Function<Object, byte[]> to, Function<byte[], Object> from) implements ValueFormat {
    @Override
    public void write(WireBuffer out, int field, Object value, boolean always) {
      byte[] bytes = to.apply(value);
      if (always || bytes.length > 0) {
        out.field(field, bytes);
      }
    }

    @Override
    public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
      expect(WireFormat.WIRETYPE_LENGTH_DELIMITED, tag);
      return from.apply(in.readByteArray());
    }

    @Override
    public Object finish(@Nullable Object read) {
      return read == null ? from.apply(new byte[0]) : read;
    }
  }

  /**
   * The format of values that are stored as nested messages.
   *
   * @param to converts a value to the record that is written
   * @param sparse whether an empty message is left out
   */
  record Messages(
      RecordFormat content,
      Function<Object, Object> to,
      Function<Object, Object> from,
      boolean sparse)
      implements ValueFormat {
    @Override
    public void write(WireBuffer out, int field, Object value, boolean always) {
      int before = out.size();
      int begun = out.begin(field);
      content.write(out, to.apply(value));
      if (sparse && !always && out.size() == begun) {
        out.cutTo(before);
      } else {
        out.end(begun);
      }
    }

    @Override
    public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
      expect(WireFormat.WIRETYPE_LENGTH_DELIMITED, tag);
      int outer = in.pushLimit(in.readRawVarint32());
      Object value = from.apply(content.read(in));
      in.popLimit(outer);
      return value;
    }

    @Override
    public Object finish(@Nullable Object read) {
      return read == null ? from.apply(content.empty()) : read;
    }
  }
}
