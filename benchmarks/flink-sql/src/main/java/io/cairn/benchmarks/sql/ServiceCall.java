package io.cairn.benchmarks.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.table.functions.ScalarFunction;

/**
 * The function of {@code bin/bench flink-unaligned}. It stands for a call to a service, which
 * answers at once until a directory exists, and slowly from then on. Each instance then puts a file
 * there.
 */
public final class ServiceCall extends ScalarFunction {
  private static final long serialVersionUID = 1;

  /** Looking for the directory in every call would make the fast calls slower than the engines. */
  private static final int CALLS_PER_LOOK = 1_000;

  private long calls;
  private boolean slow;

  /** Returns the value, after {@code slowMillis} if the directory has been found. */
  public Long eval(Long value, String directory, Integer slowMillis)
      throws IOException, InterruptedException {
    if (!slow && calls++ % CALLS_PER_LOOK == 0 && Files.exists(Path.of(directory))) {
      Files.createTempFile(Path.of(directory), "slow", "");
      slow = true;
    }
    if (slow) {
      Thread.sleep(slowMillis);
    }
    return value;
  }

  @Override
  public boolean isDeterministic() {
    return false;
  }
}
