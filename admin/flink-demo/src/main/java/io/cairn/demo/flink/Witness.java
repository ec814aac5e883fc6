package io.cairn.demo.flink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.flink.table.functions.ScalarFunction;
import org.jspecify.annotations.Nullable;

/**
 * A SQL function that lets the demo observe both engines in the same way. It accepts every row.
 *
 * <p>Each start of a task creates a file, and each row adds one byte to that file. The files are in
 * no checkpoint, so they show restarts and rows that are processed again.
 */
public final class Witness extends ScalarFunction {
  private static final long serialVersionUID = 1L;

  private transient @Nullable Path tally;

  /** Counts a row in the directory of a {@link DemoJob}. */
  public boolean eval(String directory) throws IOException {
    if (tally == null) {
      tally = Files.createTempFile(Path.of(directory, DemoJob.TALLIES), "task-", "");
    }
    Files.write(tally, new byte[1], StandardOpenOption.APPEND);
    return true;
  }

  @Override
  public boolean isDeterministic() {
    return false;
  }
}
