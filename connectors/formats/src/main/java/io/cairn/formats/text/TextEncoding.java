package io.cairn.formats.text;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The character encoding and the line ending of a text file.
 *
 * @param unit the number of bytes in a code unit: 2 for UTF-16, and otherwise 1
 * @param little whether UTF-16 is little-endian
 * @param begin the offset at which the text begins, after any byte-order mark
 * @param lineEnd the last character of each line
 */
public record TextEncoding(Charset charset, int unit, boolean little, int begin, char lineEnd) {

  /** The number of bytes at the start of a file that are examined. */
  private static final int HEAD_BYTES = 1 << 16;

  /**
   * Matches a single zero byte at the start or beside a line break. UTF-16 is often valid UTF-8,
   * and would give wrong text. A crash leaves runs of zeros in a file instead, which spoil only
   * their own lines.
   */
  private static final Pattern UNMARKED_UTF_16 =
      Pattern.compile(
          "\\A(\\x00[^\\x00]|[^\\x00]\\x00(?!\\x00))"
              + "|(?<!\\x00)\\x00[\\r\\n]|[\\r\\n]\\x00(?!\\x00)");

  /**
   * Reads the byte-order mark of a file, and detects the line ending from the first lines.
   *
   * @param given the encoding of a file without a byte-order mark, or null for UTF-8
   * @throws IOException if the file is not text; the message says what it is or what to do
   */
  public static TextEncoding of(BlobInput bytes, @Nullable Charset given) throws IOException {
    byte[] head;
    try (InputStream in = bytes.stream(0)) {
      head = in.readNBytes(HEAD_BYTES);
    }
    refuseOthers(head);
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(head)
            .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
            .get()) {
      if (in.hasBOM()) {
        return form(Charset.forName(in.getBOMCharsetName()), in.getBOM().length(), head);
      }
    }
    if (given == null
        && UNMARKED_UTF_16.matcher(new String(head, StandardCharsets.ISO_8859_1)).find()) {
      throw new IOException(
          "it seems to be UTF-16 without a byte-order mark; save it as UTF-8, or name its encoding"
              + " with Csv.encoding in a job and --encoding in a command");
    }
    return form(given == null ? StandardCharsets.UTF_8 : given, 0, head);
  }

  private static void refuseOthers(byte[] head) throws IOException {
    if (begins(head, 'P', 'K', 3, 4)) {
      throw new IOException("it is a workbook or an archive (zip); save it as text first");
    }
    if (begins(head, 0xD0, 0xCF, 0x11, 0xE0)) {
      throw new IOException("it is an Excel workbook in the older format; save it as text first");
    }
    if (begins(head, 'O', 'b', 'j', 1)) {
      throw new IOException("it is an Avro file, not text");
    }
    if (begins(head, 'P', 'A', 'R', '1')) {
      throw new IOException("it is a Parquet file, not text");
    }
  }

  private static boolean begins(byte[] head, int... bytes) {
    boolean same = head.length >= bytes.length;
    for (int i = 0; same && i < bytes.length; i++) {
      same = (head[i] & 0xFF) == bytes[i];
    }
    return same;
  }

  private static TextEncoding form(Charset charset, int begin, byte[] head) {
    boolean little = charset.equals(StandardCharsets.UTF_16LE);
    boolean wide =
        little
            || charset.equals(StandardCharsets.UTF_16BE)
            || charset.equals(StandardCharsets.UTF_16);
    Charset exact = charset.equals(StandardCharsets.UTF_16) ? StandardCharsets.UTF_16BE : charset;
    TextEncoding form = new TextEncoding(exact, wide ? 2 : 1, little, begin, '\n');
    boolean returns = false;
    for (int i = begin; i + form.unit <= head.length; i += form.unit) {
      char c = form.at(head, i);
      if (c == '\n') {
        return form;
      }
      returns |= c == '\r';
    }
    return returns ? new TextEncoding(exact, form.unit, little, begin, '\r') : form;
  }

  /** Returns the code unit that begins at the given index. */
  char at(byte[] bytes, int index) {
    if (unit == 1) {
      return (char) (bytes[index] & 0xFF);
    }
    int first = bytes[index] & 0xFF;
    int second = bytes[index + 1] & 0xFF;
    return (char) (little ? second << 8 | first : first << 8 | second);
  }

  /** Returns the first offset, at or after the given one, at which a code unit begins. */
  long aligned(long offset) {
    return unit == 1 || (offset - begin) % 2 == 0 ? offset : offset + 1;
  }
}
