package io.cairn.cli.client;

import io.cairn.cli.CliException;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * Asks the user for confirmation before an action that cannot be undone. The option {@code --yes}
 * skips the question.
 */
public final class Confirmation {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  /** Returns whether the user has already confirmed with {@code --yes}. */
  public boolean isGiven() {
    return yes;
  }

  /**
   * Returns whether a person at a terminal could answer, and has not given {@code --yes}. Java 17
   * cannot find that out, so {@code bin/cairn} sets the system property {@code cairn.interactive}.
   */
  public boolean canAsk() {
    return !yes && Boolean.getBoolean("cairn.interactive");
  }

  /**
   * Asks the question, and returns normally if the user agrees.
   *
   * @throws CliException if the user declines, or if no answer can be read from standard input
   */
  public void require(CommandSpec spec, String what) {
    if (yes) {
      return;
    }
    Screen.printWrapped(spec.commandLine().getErr(), what + " [y/N]");
    spec.commandLine().getErr().append(' ').flush();
    String answer = line();
    if (answer == null) {
      spec.commandLine().getErr().println(); // This ends the line of the question.
      throw new CliException(
          ExitCode.USAGE,
          "no answer could be read from standard input;"
              + " give --yes to continue without confirmation");
    }
    String word = answer.strip().toLowerCase(Locale.ROOT);
    if (!word.equals("y") && !word.equals("yes")) {
      throw new CliException(ExitCode.FAILED, "not done");
    }
  }

  private static @Nullable String line() {
    try {
      return new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .readLine();
    } catch (IOException closed) {
      return null;
    }
  }
}
