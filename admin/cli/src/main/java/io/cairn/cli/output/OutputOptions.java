package io.cairn.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Screen;
import io.cairn.process.text.VisibleText;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The option {@code -o}, which selects the output format. Every command that prints a result
 * includes this picocli mixin.
 */
public final class OutputOptions {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "table",
      description = "table, wide, json or yaml (default ${DEFAULT-VALUE}).")
  private Format format = Format.TABLE;

  /** Renders a command's result as text for people. */
  @FunctionalInterface
  public interface Drawing {
    /** Returns the lines of the text, without line terminators. */
    Iterable<String> lines(JsonNode answer, Look look);
  }

  /** Returns the format that the user selected. */
  public Format format() {
    return format;
  }

  /** Prints the result to the command's standard output, in the selected format. */
  public void show(CommandSpec spec, JsonNode answer, Drawing drawing) {
    PrintWriter out = spec.commandLine().getOut();
    switch (format) {
      case JSON -> out.print(VisibleText.json(answer.toPrettyString()) + "\n");
      case YAML -> out.print(Yaml.of(answer));
      case TABLE, WIDE -> print(out, drawing.lines(answer, look()));
    }
    out.flush();
  }

  /** Prints lines of text. On a terminal they are wrapped, unless the user gave {@code -o wide}. */
  public void print(PrintWriter out, Iterable<String> lines) {
    for (String line : lines) {
      if (format == Format.TABLE) {
        out.println(line);
      } else {
        Screen.printUnwrapped(out, line);
      }
    }
    out.flush();
  }

  /** Returns the current settings for rendering text, such as the terminal's width. */
  public Look look() {
    return Look.ofThisProcess(format == Format.WIDE);
  }
}
