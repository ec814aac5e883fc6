package io.cairn.cli.terminal;

import io.cairn.process.VisibleText;
import java.io.PrintWriter;
import java.io.Writer;

/**
 * The writer through which every command prints. It keeps text from users and jobs from controlling
 * the terminal, by replacing control characters with visible codes.
 *
 * <p>{@code println} treats its argument as one line, and shows a line break in it as {@code \n}.
 * On a terminal it wraps a line that is too long. For a pipe or a file it never wraps, so scripts
 * get whole lines.
 *
 * <p>{@code print} keeps line breaks and never wraps. JSON and YAML pass through it unchanged,
 * because their control characters are already escaped.
 */
public final class Screen extends PrintWriter {
  private final boolean terminal;

  /**
   * Prints there, and flushes after each line.
   *
   * @param terminal whether it is one, and no file
   */
  public Screen(Writer out, boolean terminal) {
    super(out, true);
    this.terminal = terminal;
  }

  @Override
  public void println(String line) {
    super.println(VisibleText.of(String.valueOf(line)));
  }

  @Override
  public void println(Object line) {
    println(String.valueOf(line));
  }

  @Override
  public void write(String text, int offset, int length) {
    String shown = VisibleText.lines(text.substring(offset, offset + length));
    String sent = Sequence.sent(shown, terminal);
    super.write(sent, 0, sent.length());
  }

  @Override
  public void write(char[] text, int offset, int length) {
    write(new String(text, offset, length));
  }

  @Override
  public void write(int character) {
    write(String.valueOf((char) character));
  }
}
