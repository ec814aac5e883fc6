package io.cairn.encoding.migration;

import io.cairn.encoding.bytes.ByteReader;
import io.cairn.encoding.bytes.ByteWriter;
import io.cairn.encoding.bytes.DeclaredBytes;
import io.cairn.encoding.migration.Conversion.Call;
import io.cairn.encoding.migration.Conversion.Components;
import io.cairn.encoding.migration.Conversion.Constants;
import io.cairn.encoding.migration.Conversion.Copy;
import io.cairn.encoding.migration.Conversion.Field;
import io.cairn.encoding.migration.Conversion.Parts;
import io.cairn.encoding.migration.Conversion.Widen;
import io.cairn.encoding.migration.Conversion.Wrap;
import io.cairn.encoding.migration.SchemaHistory.Step;
import io.cairn.encoding.migration.SchemaHistory.Version;
import io.cairn.encoding.schema.Schema;
import io.cairn.encoding.typed.Lengths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Writes and reads a {@link SchemaHistory}, as docs/internals/formats.md describes. */
final class HistoryFormat {
  private static final int VERSION = 1;

  private HistoryFormat() {}

  private interface Writer<T> {
    void write(T element) throws IOException;
  }

  private interface Reader<T> {
    T read() throws IOException;
  }

  static byte[] write(SchemaHistory history) {
    ByteWriter out = new ByteWriter();
    try {
      out.writeByte(VERSION);
      write(history.schema, out);
      out.writeLong(history.tag);
      Lengths.write(history.nextKeyGroup, out);
      writeAll(
          history.older,
          out,
          version -> {
            out.writeLong(version.tag());
            write(version.schema(), out);
            write(version.conversion(), out);
          });
      writeAll(
          history.steps,
          out,
          step -> {
            write(step.schema(), out);
            write(step.forward(), out);
          });
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory has failed", e);
    }
    return out.copy();
  }

  static SchemaHistory read(byte[] bytes) throws IOException {
    ByteReader in = new ByteReader(bytes, 0, bytes.length);
    int version = in.readUnsignedByte();
    if (version != VERSION) {
      throw new IOException(
          ("a schema history was written by a newer release of Cairn, in version %d; this release"
                  + " reads version %d: run the newer release here")
              .formatted(version, VERSION));
    }
    String schema = text(in);
    long tag = in.readLong();
    int nextKeyGroup = Lengths.read(in);
    List<Version> older = readAll(in, () -> new Version(in.readLong(), text(in), conversion(in)));
    List<Step> steps = readAll(in, () -> new Step(text(in), conversion(in)));
    return new SchemaHistory(schema, tag, older, steps, nextKeyGroup);
  }

  private static void write(Conversion conversion, ByteWriter out) throws IOException {
    if (conversion instanceof Copy copy) {
      out.writeByte('c');
      write(copy.schema().text(), out);
      out.writeBoolean(copy.isOpaque());
    } else if (conversion instanceof Widen widen) {
      out.writeByte('w');
      write(widen.from(), out);
      write(widen.to(), out);
    } else if (conversion instanceof Wrap wrap) {
      out.writeByte('o');
      write(wrap.content(), out);
    } else if (conversion instanceof Constants constants) {
      out.writeByte('e');
      writeAll(constants.targets(), out, target -> Lengths.write(target, out));
    } else if (conversion instanceof Components components) {
      out.writeByte('r');
      writeAll(components.sources(), out, source -> write(source, out));
      writeAll(
          components.fields(),
          out,
          field -> {
            Lengths.write(field.source() + 1, out);
            write(field.initial(), out);
            write(field.conversion(), out);
          });
    } else if (conversion instanceof Parts parts) {
      out.writeByte('p');
      write(parts.word(), out);
      writeAll(parts.parts(), out, part -> write(part, out));
    } else if (conversion instanceof Call call) {
      out.writeByte('f');
      write(call.before(), out);
      write(call.from().text(), out);
    }
  }

  private static Conversion conversion(ByteReader in) throws IOException {
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case 'c' -> new Copy(Schema.parse(text(in)), in.readBoolean());
      case 'w' -> new Widen(text(in), text(in));
      case 'o' -> new Wrap(conversion(in));
      case 'e' -> new Constants(readAll(in, () -> Lengths.read(in)));
      case 'r' ->
          new Components(
              readAll(in, () -> (Copy) conversion(in)),
              readAll(in, () -> new Field(Lengths.read(in) - 1, text(in), conversion(in))));
      case 'p' -> new Parts(text(in), readAll(in, () -> conversion(in)));
      case 'f' -> new Call(conversion(in), Schema.parse(text(in)));
      default -> throw new IOException("a schema history has a conversion of the kind " + kind);
    };
  }

  private static void write(String text, ByteWriter out) throws IOException {
    Lengths.writeBytes(text.getBytes(StandardCharsets.UTF_8), out);
  }

  private static String text(ByteReader in) throws IOException {
    return DeclaredBytes.readText(in, Lengths.read(in));
  }

  private static <T> void writeAll(List<T> all, ByteWriter out, Writer<T> writer)
      throws IOException {
    Lengths.write(all.size(), out);
    for (T element : all) {
      writer.write(element);
    }
  }

  private static <T> List<T> readAll(ByteReader in, Reader<T> reader) throws IOException {
    List<T> all = new ArrayList<>();
    for (int left = Lengths.read(in); left > 0; left--) {
      all.add(reader.read());
    }
    return all;
  }
}
