package io.cairn.api.files;

import io.cairn.api.Serializer;
import io.cairn.api.Serializers;
import io.cairn.api.TypedInput;
import io.cairn.storage.blob.BlobInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The format of UTF-8 text in which a parser turns each line into a record.
 *
 * @param headerLines how many lines to skip at the top of each file
 */
record TextLines<T>(LineParser<T> parser, int headerLines) implements ReadFormat<T>, TypedInput<T> {
  /** The parser whose records are the lines themselves. */
  static final LineParser<String> AS_STRINGS = new Unparsed();

  private static final int MARK_BYTES = 3;

  @Override
  public RecordFile<T> open(BlobInput bytes) throws IOException {
    return CompressedFile.open(bytes, this::openText);
  }

  @Override
  @SuppressWarnings("unchecked") // A parser describes the type of its own records.
  public Optional<Serializer<T>> recordSerializer() {
    return parser instanceof TypedInput<?> typed
        ? ((TypedInput<T>) typed).recordSerializer()
        : Optional.empty();
  }

  private record Unparsed() implements LineParser<String>, TypedInput<String> {
    @Override
    public String parse(String line) {
      return line;
    }

    @Override
    public Optional<Serializer<String>> recordSerializer() {
      return Optional.of(Serializers.string());
    }
  }

  private RecordFile<T> openText(BlobInput bytes) throws IOException {
    long begin = afterMark(bytes);
    try (LineReader lines = new LineReader(bytes.stream(begin), begin)) {
      for (int i = 0; i < headerLines; i++) {
        var unused = lines.skipLine();
      }
      return new Opened<>(bytes, parser, lines.position());
    }
  }

  /** Returns the offset at which the text begins, which is after the byte-order mark if any. */
  private static long afterMark(BlobInput bytes) throws IOException {
    byte[] head;
    try (InputStream in = bytes.stream(0)) {
      head = in.readNBytes(MARK_BYTES);
    }
    String mark = HexFormat.of().formatHex(head);
    if (mark.startsWith("fffe") || mark.startsWith("feff")) {
      throw new IOException("the file is written in UTF-16; save it as UTF-8 first");
    }
    return mark.equals("efbbbf") ? MARK_BYTES : 0;
  }

  private record Opened<T>(BlobInput bytes, LineParser<T> parser, long begin)
      implements RecordFile<T> {

    @Override
    public RecordReader<T> from(long offset) throws IOException {
      if (offset <= begin) {
        return at(begin, 0);
      }
      // Starts one byte early. If that byte is a newline, the next line begins exactly here.
      try (LineReader lines = new LineReader(bytes.stream(offset - 1), offset - 1)) {
        var unused = lines.skipLine();
        return at(lines.position(), 0);
      }
    }

    @Override
    public RecordReader<T> at(long offset, long index) throws IOException {
      return new Reader<>(bytes, new LineReader(bytes.stream(offset), offset), parser);
    }

    @Override
    public long lineOf(long offset) throws IOException {
      try (LineReader lines = new LineReader(bytes.stream(0), 0)) {
        long number = 1;
        while (lines.position() < offset && lines.skipLine()) {
          number++;
        }
        return number;
      }
    }
  }

  private record Reader<T>(BlobInput bytes, LineReader lines, LineParser<T> parser)
      implements RecordReader<T> {

    @Override
    public long position() {
      return lines.position();
    }

    @Override
    public @Nullable T next() throws IOException, BrokenRecordException {
      String line;
      try {
        line = lines.readLine();
      } catch (CharacterCodingException e) {
        throw new BrokenRecordException(
            "the line is not written in UTF-8; convert the file first, for example with iconv");
      }
      if (line == null && lines.position() < bytes.length()) {
        throw new EOFException("the file ends at byte " + lines.position() + ", too early");
      }
      if (line == null || line.isEmpty()) {
        return null;
      }
      try {
        return parser.parse(line);
      } catch (Exception e) {
        throw new BrokenRecordException(e).in(line);
      }
    }

    @Override
    public void close() throws IOException {
      lines.close();
    }
  }
}
