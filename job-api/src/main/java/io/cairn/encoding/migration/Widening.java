package io.cairn.encoding.migration;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.typed.Lengths;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Map;
import java.util.Set;

/** The changes of a number's type that keep every value exactly. */
final class Widening {
  private static final Map<String, Set<String>> TARGETS =
      Map.of(
          "byte", Set.of("short", "int", "long", "biginteger", "bigdecimal", "float", "double"),
          "short", Set.of("int", "long", "biginteger", "bigdecimal", "float", "double"),
          "int", Set.of("long", "biginteger", "bigdecimal", "double"),
          "long", Set.of("biginteger", "bigdecimal"),
          "biginteger", Set.of("bigdecimal"),
          "float", Set.of("double"));

  private Widening() {}

  static boolean isExact(String from, String to) {
    return TARGETS.getOrDefault(from, Set.of()).contains(to);
  }

  static Converter of(String from, String to) {
    return (in, out) -> write(to, read(from, in), out);
  }

  private static Number read(String type, ByteReader in) throws IOException {
    return switch (type) {
      case "byte" -> in.readByte();
      case "short" -> in.readShort();
      case "int" -> in.readInt();
      case "long" -> in.readLong();
      case "float" -> in.readFloat();
      default -> new BigInteger(Lengths.readBytes(in));
    };
  }

  private static void write(String type, Number number, ByteWriter out) throws IOException {
    switch (type) {
      case "short" -> out.writeShort(number.shortValue());
      case "int" -> out.writeInt(number.intValue());
      case "long" -> out.writeLong(number.longValue());
      case "float" -> out.writeFloat(number.floatValue());
      case "double" -> out.writeDouble(number.doubleValue());
      default -> {
        if (type.equals("bigdecimal")) {
          out.writeInt(0); // the scale
        }
        BigInteger whole =
            number instanceof BigInteger big ? big : BigInteger.valueOf(number.longValue());
        Lengths.writeBytes(whole.toByteArray(), out);
      }
    }
  }
}
