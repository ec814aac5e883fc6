package io.cairn.cli.terminal;

import io.cairn.process.text.UrlPasswords;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The settings for rendering text: the output format, the terminal's size, and the current time. An
 * instance is immutable.
 *
 * @param wide whether the user gave {@code -o wide}, which asks for additional columns and absolute
 *     times
 * @param colours whether text may be coloured
 * @param terminal whether the output goes to a terminal, and not to a pipe or a file
 * @param columns the terminal's width
 * @param rows the terminal's height
 * @param now the time from which ages such as "12 s ago" are computed
 */
public record Look(
    boolean wide, boolean colours, boolean terminal, int columns, int rows, Instant now) {
  private static final int ROWS = 24;
  private static final int NARROWEST = 40;
  private static final int SHORTEST = 6;
  private static final Map<String, Colours> MEANING =
      Map.ofEntries(
          Map.entry("OK", Colours.GREEN),
          Map.entry("RUNNING", Colours.GREEN),
          Map.entry("COMPLETED", Colours.GREEN),
          Map.entry("COMPLETED*", Colours.FAINT),
          Map.entry("REGISTERED", Colours.GREEN),
          Map.entry("ACKED", Colours.GREEN),
          Map.entry("LEADER", Colours.BOLD),
          Map.entry("FAILED", Colours.RED),
          Map.entry("ABORTED", Colours.RED),
          Map.entry("HELD", Colours.RED),
          Map.entry("LOST", Colours.RED),
          Map.entry("UNREACHABLE", Colours.RED),
          Map.entry("DIFFERS", Colours.RED),
          Map.entry("FOREIGN", Colours.RED),
          Map.entry("LAGS", Colours.YELLOW),
          Map.entry("EMPTY", Colours.YELLOW),
          Map.entry("SUBMITTED", Colours.YELLOW),
          Map.entry("DEPLOYING", Colours.YELLOW),
          Map.entry("RESTARTING", Colours.YELLOW),
          Map.entry("SALVAGING", Colours.YELLOW),
          Map.entry("STOPPING", Colours.YELLOW),
          Map.entry("DRAINING", Colours.YELLOW),
          Map.entry("EXCLUDED", Colours.YELLOW),
          Map.entry("PAUSED", Colours.YELLOW),
          Map.entry("REQUESTING", Colours.YELLOW),
          Map.entry("EXECUTING", Colours.YELLOW),
          Map.entry("COMMITTING", Colours.YELLOW),
          Map.entry("SUBSUMED", Colours.FAINT),
          Map.entry("DISCARDED", Colours.FAINT));

  /** Returns the settings for the standard output of this process, at the current time. */
  public static Look ofThisProcess(boolean wide) {
    boolean terminal = Colours.terminal();
    int columns = terminal ? Integer.getInteger("cairn.columns", Table.WIDTH) : Table.WIDTH;
    int rows = terminal ? Integer.getInteger("cairn.lines", ROWS) : ROWS;
    return new Look(
        wide,
        Colours.wanted(),
        terminal,
        Math.max(NARROWEST, columns),
        Math.max(SHORTEST, rows),
        Instant.now());
  }

  /** Colours a word that names a state, such as RUNNING. Any other text is returned unchanged. */
  public String state(String word) {
    Colours colour = MEANING.get(word);
    return colour == null ? word : colour.paint(word, colours);
  }

  /** Returns the text in this colour, or unchanged if colours are switched off. */
  public String paint(Colours colour, String text) {
    return colour.paint(text, colours);
  }

  /**
   * Formats a time as an age, such as {@code 12 s ago}. With {@code -o wide}, the result also
   * contains the absolute time. Returns an empty string for 0, which stands for an unknown time.
   */
  public String ago(long epochMillis) {
    if (epochMillis <= 0) {
      return "";
    }
    String relative = Words.span(Math.max(0, now.toEpochMilli() - epochMillis)) + " ago";
    return wide ? Words.clock(epochMillis) + " (" + relative + ")" : relative;
  }

  /**
   * Formats a time as {@code 2026-11-23T08:01:22Z (12 s ago)}. The absolute time helps the user to
   * find the event in logs.
   */
  public String since(long epochMillis) {
    String relative = Words.span(Math.max(0, now.toEpochMilli() - epochMillis)) + " ago";
    return Words.clock(epochMillis) + " (" + relative + ")";
  }

  /**
   * Returns whether long lines are wrapped. They are wrapped only on a terminal, and never with
   * {@code -o wide}.
   */
  public boolean wraps() {
    return terminal && !wide;
  }

  /**
   * Splits a line into the rows that it will take on the screen. Callers use this to count how many
   * rows their output needs.
   */
  public List<String> wrap(String line) {
    return wraps() ? LineWrap.of(UrlPasswords.hide(line), columns) : List.of(line);
  }
}
