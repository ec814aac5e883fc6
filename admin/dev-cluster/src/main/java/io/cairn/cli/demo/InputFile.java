package io.cairn.cli.demo;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds the input file of the demo's job. */
public final class InputFile {
  /** The help text of the option {@code --input}, which {@code demo} and {@code dev} share. */
  public static final String OPTION =
      "The CSV file of flights to read (default: 20,000 flights from the year 2001, in"
          + " examples/data).";

  private static final String DEFAULT = "examples/data/flights-2001-20k.csv";

  private InputFile() {}

  /**
   * Returns the given file. If {@code given} is null, returns the example file that comes with
   * Cairn. The example file has the same relative path in a checkout and in an installation.
   */
  public static Path find(@Nullable Path given) {
    if (given != null) {
      return given.toAbsolutePath().normalize();
    }
    String home = System.getProperty("cairn.home", "");
    Path file = Path.of(home).resolve(DEFAULT).toAbsolutePath().normalize();
    if (!Files.exists(file)) {
      throw new CliException(
          ExitCode.USAGE, "the default input " + file + " is missing; give --input CSV");
    }
    return file;
  }

  /** Returns whether the file can currently be written or created. */
  public static boolean writable(Path file) {
    try {
      Path parent = file.toAbsolutePath().getParent();
      return !Files.isDirectory(file)
          && parent != null
          && Files.isDirectory(parent)
          && (Files.exists(file) ? Files.isWritable(file) : Files.isWritable(parent.toRealPath()));
    } catch (IOException e) {
      return false;
    }
  }
}
