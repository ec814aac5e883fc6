package io.cairn.cli.terminal;

import io.cairn.process.text.UrlPasswords;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;

/**
 * The writer through which every command prints. It replaces control characters with visible codes.
 * Thus text from users or jobs cannot control the terminal.
 *
 * <p>It also hides the passwords of URLs, wherever they come from.
 *
 * <p>{@code println} treats its argument as one line. A line break inside the argument is shown as
 * {@code \n}. If the output goes to a terminal, a line that is too long is wrapped. Output to a
 * pipe or a file is never wrapped, so scripts get whole lines.
 *
 * <p>{@code print} keeps line breaks and never wraps. JSON and YAML pass through it unchanged,
 * because their control characters are already escaped.
 */
public final class Screen extends PrintWriter {
  private final boolean terminal;
  private final int columns;
  private volatile boolean showsRecords;

  /**
   * Creates a writer that never wraps lines. It flushes after each line.
   *
   * @param terminal whether {@code out} is a terminal, and not a pipe or a file
   */
  public Screen(Writer out, boolean terminal) {
    this(out, terminal, Integer.MAX_VALUE);
  }

  /** Creates a writer that wraps lines at this width if {@code out} is a terminal. */
  public Screen(Writer out, boolean terminal, int columns) {
    super(out, true);
    this.terminal = terminal;
    this.columns = columns;
  }

  /**
   * Prints one line without wrapping it. This is for lines that the user may want to copy in one
   * piece.
   */
  public static void printUnwrapped(PrintWriter out, String line) {
    out.print(VisibleText.of(line) + "\n");
    out.flush();
  }

  /**
   * Prints a text that may contain line breaks, and keeps them. No line break is added at the end.
   * On a terminal, long lines are wrapped.
   */
  public static void printWrapped(PrintWriter out, String text) {
    List<String> rows = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      rows.addAll(out instanceof Screen screen ? screen.wrap(line) : List.of(line));
    }
    out.print(String.join("\n", rows));
    out.flush();
  }

  /** Prints the passwords of URLs from now on, because records must be shown as they are. */
  public void showRecords() {
    showsRecords = true;
  }

  private String withoutPasswords(String text) {
    return showsRecords ? text : UrlPasswords.hide(text);
  }

  private List<String> wrap(String line) {
    return terminal ? LineWrap.of(withoutPasswords(line), columns) : List.of(line);
  }

  @Override
  public void println(String line) {
    for (String row : wrap(VisibleText.of(String.valueOf(line)))) {
      super.println(row);
    }
  }

  @Override
  public void println(Object line) {
    println(String.valueOf(line));
  }

  @Override
  public void write(String text, int offset, int length) {
    String shown = VisibleText.lines(withoutPasswords(text.substring(offset, offset + length)));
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
