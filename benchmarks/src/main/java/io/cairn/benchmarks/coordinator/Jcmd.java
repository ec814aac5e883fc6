package io.cairn.benchmarks.coordinator;

import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Asks a running JVM something. */
final class Jcmd {
  private static final Duration BOUND = Duration.ofMinutes(10);

  private Jcmd() {}

  /** The lines of the answer. */
  static List<String> run(long pid, String... command) throws IOException, InterruptedException {
    return Launch.of(command)
        .through(List.of(Jvm.tool("jcmd"), Long.toString(pid)))
        .run(BOUND)
        .requireSuccess()
        .lines()
        .toList();
  }
}
