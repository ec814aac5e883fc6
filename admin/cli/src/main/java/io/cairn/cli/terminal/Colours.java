package io.cairn.cli.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Help.Ansi;

/**
 * The colours of the CLI's output. They are used only on a terminal, and the variable {@code
 * NO_COLOR} switches them off.
 */
public enum Colours {
  /** Marks something that is healthy. */
  GREEN("32"),
  /** Marks something that is lost or has failed. */
  RED("31"),
  /** Marks a warning, or something that is in progress. */
  YELLOW("33"),
  /** Marks something that the reader should find at a glance. */
  BOLD("1"),
  /** Marks something that is less important. */
  FAINT("2");

  private final String code;

  Colours(String code) {
    this.code = code;
  }

  /**
   * Returns the text in this colour. If the parameter {@code on} is false, returns the text
   * unchanged. Coloured text must be printed through a {@link Screen}.
   */
  public String paint(String text, boolean on) {
    return on ? Sequence.of(code + "m") + text + Sequence.of("0m") : text;
  }

  /**
   * Returns whether standard output is a terminal that understands cursor movements. Java 17 cannot
   * find that out, so {@code bin/cairn} sets the system property {@code cairn.terminal}.
   */
  public static boolean terminal() {
    return Boolean.getBoolean("cairn.terminal");
  }

  /** Returns whether standard error goes to the same terminal as standard output. */
  public static boolean errorsGoToTerminal() {
    try {
      return terminal() && Files.isSameFile(Path.of("/dev/fd/1"), Path.of("/dev/fd/2"));
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Returns whether output should be coloured. */
  public static boolean wanted() {
    String noColor = System.getenv("NO_COLOR");
    return terminal() && (noColor == null || noColor.isEmpty());
  }

  /** Returns picocli's colour setting that matches {@link #wanted}. */
  public static Ansi helpAnsi() {
    return wanted() ? Ansi.ON : Ansi.OFF;
  }

  /**
   * Converts the colour codes in picocli's help text into the form that {@link Sequence} creates. A
   * {@link Screen} passes only escape codes of that form to the terminal.
   */
  public static String ofHelp(String text) {
    return text.replace("\u001b[", Sequence.of(""));
  }
}
