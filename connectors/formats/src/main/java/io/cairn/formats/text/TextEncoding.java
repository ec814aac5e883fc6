package io.cairn.formats.text;

import io.cairn.storage.blob.BlobInput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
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

  /** The number of bytes at the start of a file from which its encoding is detected. */
  private static final int HEAD_BYTES = 1 << 16;

  /**
   * Detects the encoding of a file from its byte-order mark or from the zero bytes that are typical
   * of UTF-16. The line ending is detected from the first lines.
   *
   * @param given the encoding of a file without a byte-order mark, or null to detect UTF-8 or
   *     UTF-16
   * @throws IOException if the file is not text; the message says what it is or what to do
   */
  public static TextEncoding of(BlobInput bytes, @Nullable Charset given) throws IOException {
    byte[] head;
    try (InputStream in = bytes.stream(0)) {
      head = in.readNBytes(HEAD_BYTES);
    }
    refuseOthers(head);
    if (begins(head, 0xEF, 0xBB, 0xBF)) {
      return form(StandardCharsets.UTF_8, 3, head);
    }
    if (begins(head, 0xFF, 0xFE)) {
      return form(StandardCharsets.UTF_16LE, 2, head);
    }
    if (begins(head, 0xFE, 0xFF)) {
      return form(StandardCharsets.UTF_16BE, 2, head);
    }
    return form(given == null ? guessed(head) : given, 0, head);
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

  private static Charset guessed(byte[] head) {
    int[] zeros = new int[2];
    for (int i = 0; i < head.length; i++) {
      zeros[i % 2] += head[i] == 0 ? 1 : 0;
    }
    int many = head.length / 4;
    if (zeros[1] > many && zeros[0] < many / 8 + 1) {
      return StandardCharsets.UTF_16LE;
    }
    return zeros[0] > many && zeros[1] < many / 8 + 1
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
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
