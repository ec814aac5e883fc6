package io.cairn.process.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The bytes of a text file that a person has written, without any byte order mark.
 *
 * @param charset the encoding that the mark names, if there is one
 */
public record MarkedText(Charset charset, ByteBuffer bytes) {
  /** Reads the mark of a file. Without one, the file has the given encoding. */
  public static MarkedText of(byte[] file, Charset otherwise) throws IOException {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(file)
            .setByteOrderMarks(
                ByteOrderMark.UTF_8,
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get()) {
      Charset charset = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : otherwise;
      return new MarkedText(charset, ByteBuffer.wrap(in.readAllBytes()));
    }
  }
}
