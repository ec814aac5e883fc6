package io.cairn.distribution;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Launch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A program that checks shipped files, from the machine's path. */
record Tool(Path program) {
  private static final Duration BOUND = Duration.ofMinutes(2);

  /** Where {@code .ci/install} puts the tools that Debian has no package for. */
  private static final Path FETCHED = Path.of("../../target/tools/bin").toAbsolutePath();

  /** Where the machine lacks it, the test is skipped and says so. */
  static Tool named(String name) {
    List<Path> found =
        Stream.of(
                (System.getenv("PATH") + File.pathSeparator + FETCHED)
                    .split(File.pathSeparator, -1))
            .map(directory -> Path.of(directory, name))
            .filter(program -> program.toFile().canExecute())
            .toList();
    assumeTrue(!found.isEmpty(), "skipped: " + name + " is missing");
    return new Tool(found.get(0));
  }

  /** Runs it to its end, which must be a success; what it printed. */
  String run(Path directory, String... arguments) throws IOException, InterruptedException {
    Finished tool =
        Launch.of(arguments).through(List.of(program.toString())).in(directory).run(BOUND);
    assertTrue(tool.succeeded(), tool::toString);
    return tool.output();
  }
}
