package io.cairn.cli.demo;

import io.cairn.cli.terminal.Colours;
import io.cairn.cli.terminal.Sequence;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints the demo's progress to a terminal. Events scroll by, and a few status lines below them are
 * redrawn in place.
 */
final class LiveNarrator implements Narrator {
  private static final String CLEAR_LINE = Sequence.of("K");
  private static final String HIDE_CURSOR = Sequence.of("?25l");
  private static final String SHOW_CURSOR = Sequence.of("?25h");

  private final PrintWriter out;
  private final boolean colours;
  private final long startNanos = System.nanoTime();
  private List<String> block = List.of();

  LiveNarrator(PrintWriter out, boolean colours) {
    this.out = out;
    this.colours = colours;
    out.print(HIDE_CURSOR);
  }

  @Override
  public synchronized void say(String line) {
    StringBuilder text = new StringBuilder();
    up(text);
    String stamp = PlainNarrator.stamp(startNanos);
    // Long lines are wrapped here. If the terminal wrapped them, the count of rows for the next
    // redraw would be wrong.
    String margin = Colours.FAINT.paint(stamp, colours);
    for (String whole : line.split("\n", -1)) {
      for (String part : Words.wrap(whole, Table.WIDTH - 1 - stamp.length())) {
        text.append(margin).append(part).append(CLEAR_LINE).append('\n');
        margin = " ".repeat(stamp.length());
      }
    }
    draw(text);
  }

  @Override
  public synchronized void status(List<String> lines) {
    StringBuilder text = new StringBuilder();
    up(text);
    List<String> padded = new ArrayList<>(lines);
    while (padded.size() < block.size()) {
      padded.add("");
    }
    block = List.copyOf(padded);
    draw(text);
  }

  @Override
  public synchronized void close() {
    block = List.of();
    out.print(SHOW_CURSOR);
    out.flush();
  }

  private void up(StringBuilder text) {
    if (!block.isEmpty()) {
      text.append(Sequence.of(block.size() + "A")).append(Sequence.of("G"));
    }
  }

  private void draw(StringBuilder text) {
    for (String line : block) {
      text.append(line).append(CLEAR_LINE).append('\n');
    }
    out.print(text);
    out.flush();
  }
}
