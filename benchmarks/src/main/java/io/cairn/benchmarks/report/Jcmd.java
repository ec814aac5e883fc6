package io.cairn.benchmarks.report;

import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Sends diagnostic commands to a running JVM with the JDK's {@code jcmd} tool. */
public final class Jcmd {
  private static final Duration BOUND = Duration.ofMinutes(10);

  private Jcmd() {}

  /** Runs a command and returns the lines of its output. */
  public static List<String> run(long pid, String... command)
      throws IOException, InterruptedException {
    return Launch.of(command)
        .through(List.of(Jvm.tool("jcmd"), Long.toString(pid)))
        .run(BOUND)
        .requireSuccess()
        .lines()
        .toList();
  }
}
