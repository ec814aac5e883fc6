package io.cairn.coordinator.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** How values of one type are a field of a protobuf message. Pure, for any thread. */
interface ValueFormat {
  /** Writes the field; unless {@code always}, not when its absence says the same. */
  void write(Octets out, int field, Object value, boolean always);

  /**
   * Reads what follows the tag.
   *
   * @param before what this gave for an earlier field of the same message, for those that come
   *     often
   * @throws IllegalArgumentException when the value is out of bounds
   */
  Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException;

  /** The value, when all of its message was read; null: there was no such field. */
  Object finish(@Nullable Object read);

  /** Refuses what is of another type. */
  static void expect(int wireType, int tag) throws IOException {
    if (WireFormat.getTagWireType(tag) != wireType) {
      throw new IOException("field " + WireFormat.getTagFieldNumber(tag) + " is of another type");
    }
  }

  /**
   * Numbers, and what is one: flags, constants with a code, ids.
   *
   * @param absent what is not written
   * @param bytes 4 or 8; 0: as few as it needs
   */
  record Numbers(ToLongFunction<Object> to, LongFunction<Object> from, long absent, int bytes)
      implements ValueFormat {
    @Override
    public void write(Octets out, int field, Object value, boolean always) {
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

    private void put(Octets out, long number) {
      if (bytes == 0) {
        out.varint(number);
      } else {
        out.fixed(number, bytes);
      }
    }

    /** Without a tag, as many numbers in one field are. */
    void put(Octets out, Object value) {
      put(out, to.applyAsLong(value));
    }

    @Override
    public Object read(CodedInputStream in, int tag, @Nullable Object before) throws IOException {
      expect(wireType(), tag);
      return take(in);
    }

    /** Without a tag. */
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

  /** Texts and what is one: names, paths. */
  record Texts(Function<Object, byte[]> to, Function<String, Object> from) implements ValueFormat {
    /** Plain ones. */
    static final Texts PLAIN =
        new Texts(text -> ((String) text).getBytes(StandardCharsets.UTF_8), text -> text);

    @Override
    public void write(Octets out, int field, Object value, boolean always) {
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

  /** Octets. */
  record Bytes(Function<Object, byte[]> to, Function<byte[], Object> from) implements ValueFormat {
    @Override
    public void write(Octets out, int field, Object value, boolean always) {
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
   * Messages within a message.
   *
   * @param to the record that is written for a value
   * @param sparse whether one that says nothing is left out
   */
  record Messages(
      RecordFormat content,
      Function<Object, Object> to,
      Function<Object, Object> from,
      boolean sparse)
      implements ValueFormat {
    @Override
    public void write(Octets out, int field, Object value, boolean always) {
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
