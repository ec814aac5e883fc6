package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.config.MarkedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a SQL file, and handles the encodings and line breaks that different editors write. */
final class ScriptFile {
  /**
   * The maximum size of a script, which is some 400,000 lines. A larger file is unlikely to be SQL.
   */
  private static final int MAX_BYTES = 16 << 20;

  private ScriptFile() {}

  /**
   * Returns the text of a file without a byte order mark, and with a line feed for each line break.
   * Invalid bytes are an error, because replacing them could change a string literal.
   *
   * @param encoding the encoding of a file without a byte order mark, if the user has named one
   * @throws CliException if the file cannot be read, or is not text in its encoding
   */
  static String read(Path file, @Nullable String encoding) {
    MarkedText marked = contentOf(file, charsetOf(encoding));
    Charset charset = marked.charset();
    ByteBuffer bytes = marked.bytes();
    CharsetDecoder decoder = charset.newDecoder();
    CharBuffer decoded =
        CharBuffer.allocate((int) (bytes.remaining() * decoder.maxCharsPerByte()) + 1);
    boolean valid = !decoder.decode(bytes, decoded, true).isError();
    String text = decoded.flip().toString().replaceAll("\r\n?", "\n");
    int wrong = text.indexOf('\0');
    if (!valid || wrong >= 0) {
      String before = wrong < 0 ? text : text.substring(0, wrong);
      throw new CliException(
          ExitCode.USAGE,
          ("%s:%d: this line is not text in %s; name the file's encoding, as in --encoding"
                  + " windows-1252 or UTF-16LE")
              .formatted(file, before.chars().filter(c -> c == '\n').count() + 1, charset));
    }
    return text;
  }

  private static MarkedText contentOf(Path file, Charset otherwise) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new CliException(ExitCode.USAGE, file + " has over 16 MiB, too much for a SQL file");
      }
      if (file.toString().endsWith(".jar")) {
        throw new CliException(ExitCode.USAGE, file + " is a jar; run it with 'cairn flink run'");
      }
      return MarkedText.of(bytes, otherwise);
    } catch (NoSuchFileException e) {
      throw new CliException(ExitCode.USAGE, file + ": there is no such file", e);
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, file + " cannot be read: " + e, e);
    }
  }

  private static Charset charsetOf(@Nullable String encoding) {
    try {
      return encoding == null ? StandardCharsets.UTF_8 : Charset.forName(encoding);
    } catch (IllegalArgumentException e) {
      throw new CliException(
          ExitCode.USAGE,
          "--encoding '" + encoding + "' is unknown; give a name such as windows-1252",
          e);
    }
  }
}
