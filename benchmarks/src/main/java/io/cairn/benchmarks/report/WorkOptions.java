package io.cairn.benchmarks.report;

import io.cairn.agent.Directories;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin with the options that select a suite's working directory. This class is not
 * thread-safe.
 */
public final class WorkOptions {
  @Option(
      names = {"--directory", "--dir"},
      paramLabel = "DIR",
      description = "The data directory, on the disk to measure. Default: a temporary directory.")
  private @Nullable Path directory;

  @Option(names = "--keep", description = "Keeps the data and the logs.")
  private boolean keep;

  /** Creates the mixin, whose fields picocli then sets. */
  public WorkOptions() {}

  /** An action that needs a working directory. */
  @FunctionalInterface
  public interface Work {
    /** Runs the action in this directory. */
    void in(Path directory) throws Exception;
  }

  /**
   * Runs the action in a new directory. Deletes the directory afterwards, unless {@code --keep} was
   * given.
   */
  public void run(Work work) throws Exception {
    Path parent =
        directory == null
            ? Path.of(System.getProperty("java.io.tmpdir"))
            : Files.createDirectories(directory.toAbsolutePath());
    Path made = Files.createTempDirectory(parent, "cairn-bench-");
    try {
      work.in(made);
    } finally {
      if (keep) {
        System.err.println("kept: " + made);
      } else {
        Directories.delete(made);
      }
    }
  }
}
