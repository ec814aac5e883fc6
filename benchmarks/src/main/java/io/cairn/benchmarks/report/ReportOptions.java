package io.cairn.benchmarks.report;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin with the options that select where a suite's report goes. This class is not
 * thread-safe.
 */
public final class ReportOptions {
  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Also write the report to a file, replacing an older one.")
  private @Nullable Path json;

  /** Creates the mixin, whose fields picocli then sets. */
  public ReportOptions() {}

  /**
   * Prints the report. If {@code --json} was given, also writes it to that file.
   *
   * @throws IOException if the file cannot be written
   */
  public void publish(BenchReport report) throws IOException {
    report.print(System.out);
    if (json != null) {
      report.write(json);
    }
  }
}
