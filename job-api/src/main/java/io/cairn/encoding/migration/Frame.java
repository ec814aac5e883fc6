package io.cairn.encoding.migration;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.typed.Lengths;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bytes that a built-in container has around its arguments. A container is a header, a count,
 * and as many elements as the count says. An element is a prefix and one value of each argument.
 */
record Frame(int headerBytes, Count count, int prefixBytes) {

  /** How the number of elements is written. */
  enum Count {
    /** There is always one element. */
    NONE,
    FLAG,
    INT,
    VARINT
  }

  /**
   * Returns the frame of a container, or null if it has none.
   *
   * @param inRecord whether the container is within a record, where lengths are varints
   */
  static @Nullable Frame of(String word, boolean inRecord) {
    return switch (word) {
      case "optional", "extreme" -> new Frame(0, Count.FLAG, 0);
      case "list", "set", "map" -> new Frame(0, inRecord ? Count.VARINT : Count.INT, 0);
      case "pair", "all" -> new Frame(0, Count.NONE, 0);
      case "timestamped" -> new Frame(Long.BYTES, Count.NONE, 0);
      case "kept" -> new Frame(Long.BYTES + 1, Count.NONE, 0);
      case "rows" -> new Frame(Integer.BYTES, Count.INT, 0);
      case "panes" -> new Frame(0, Count.INT, 2 * Long.BYTES);
      default -> null;
    };
  }

  /** Returns a converter that copies this frame, and converts the arguments within it. */
  Converter around(List<Converter> arguments) {
    return (in, out) -> {
      int start = in.position();
      in.skipFully(headerBytes);
      int elements =
          switch (count) {
            case NONE -> 1;
            case FLAG -> in.readBoolean() ? 1 : 0;
            case INT -> in.readInt();
            case VARINT -> Lengths.read(in);
          };
      in.copySince(start, out);
      for (int i = 0; i < elements; i++) {
        copy(prefixBytes, in, out);
        for (Converter argument : arguments) {
          argument.convert(in, out);
        }
      }
    };
  }

  static void copy(int length, ByteReader in, ByteWriter out) throws IOException {
    int start = in.position();
    in.skipFully(length);
    in.copySince(start, out);
  }
}
