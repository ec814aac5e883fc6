package io.cairn.process.logging;

import io.cairn.process.LastLine;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/**
 * Turns what jobs and libraries print into lines of a JSON log. It does not use the logger, because
 * that may itself print to this stream. Each thread has its own unfinished line, so this class is
 * thread-safe.
 */
final class StrayLines extends OutputStream {
  /** A longer line is divided. */
  private static final int MAX_LINE_BYTES = 16 << 10;

  private final ThreadLocal<ByteArrayOutputStream> unfinished =
      ThreadLocal.withInitial(ByteArrayOutputStream::new);
  private final PrintStream target;
  private final String node;
  private final String name;

  private StrayLines(PrintStream target, String node, String name) {
    this.target = target;
    this.node = node;
    this.name = name;
  }

  /** Returns a stream whose lines reach the target as JSON objects with {@code name} as logger. */
  static PrintStream asJson(PrintStream target, String node, String name) {
    return new PrintStream(new StrayLines(target, node, name), true, Charset.defaultCharset());
  }

  @Override
  public void write(int value) {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    ByteArrayOutputStream line = unfinished.get();
    for (int at = offset; at < offset + length; at++) {
      boolean continuesCharacter = (bytes[at] & 0xc0) == 0x80 && line.size() < MAX_LINE_BYTES + 3;
      if (bytes[at] == '\n' || (line.size() >= MAX_LINE_BYTES && !continuesCharacter)) {
        String text = line.toString(Charset.defaultCharset()).stripTrailing();
        line.reset();
        target.print(LastLine.json(node, name, "INFO", text, null));
        target.flush();
      }
      if (bytes[at] != '\n') {
        line.write(bytes[at]);
      }
    }
  }
}
