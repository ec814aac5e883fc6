package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The archive unpacked, on a machine that has a Java and the most common commands, and neither
 * Maven nor a compiler on its path.
 */
final class Installation {
  /** What bin/cairn calls, and from chmod on the servers of HDFS; java comes from JAVA_HOME. */
  private static final List<String> COMMANDS =
      List.of(
          "bash",
          "env",
          "dirname",
          "readlink",
          "sed",
          "head",
          "chmod",
          "df",
          "du",
          "ls",
          "ln",
          "id");

  private static final Duration BOUND = Duration.ofMinutes(5);

  private final Path directory;
  private final Path home;
  private final Path path;

  private Installation(Path directory, Path home, Path path) {
    this.directory = directory;
    this.home = home;
    this.path = path;
  }

  static Path archive() throws IOException {
    return archiveIn(Path.of("target"));
  }

  static Path slimArchive() throws IOException {
    return archiveIn(Path.of("target", "slim"));
  }

  private static Path archiveIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      List<Path> archives =
          files.filter(file -> file.getFileName().toString().endsWith(".tar.gz")).toList();
      assertEquals(1, archives.size(), () -> "archives in " + directory + ": " + archives);
      return archives.get(0).toAbsolutePath();
    }
  }

  static Installation unpack(Path scratch) throws IOException, InterruptedException {
    return unpack(archive(), scratch);
  }

  static Installation unpack(Path archive, Path scratch) throws IOException, InterruptedException {
    Launch.of("tar", "xzf", archive.toString(), "-C", scratch.toString())
        .run(BOUND)
        .requireSuccess();
    Path home = Files.createDirectory(scratch.resolve("home"));
    Path path = Files.createDirectory(scratch.resolve("path"));
    for (String command : COMMANDS) {
      Path there = Path.of("/usr/bin", command);
      Path script = path.resolve(command);
      Files.writeString(
          script,
          "#!/bin/sh\nexec " + (Files.exists(there) ? there : "/bin/" + command) + " \"$@\"\n",
          UTF_8);
      assertTrue(script.toFile().setExecutable(true), () -> script + " cannot be made executable");
    }
    String name = archive.getFileName().toString();
    return new Installation(
        scratch.resolve(name.substring(0, name.length() - ".tar.gz".length())), home, path);
  }

  Path directory() {
    return directory;
  }

  /** Starts bin/cairn in an environment of nothing but these variables. */
  Process start(Path output, Map<String, String> more, String... arguments) throws IOException {
    Files.deleteIfExists(output);
    return launch(more, arguments).startUnread(arguments[0], output).process();
  }

  private Launch launch(Map<String, String> more, String... arguments) {
    Map<String, String> environment =
        Map.of(
            "HOME",
            home.toString(),
            "PATH",
            path.toString(),
            "JAVA_HOME",
            System.getProperty("java.home"),
            "TMPDIR",
            home.toString());
    return Launch.of(arguments)
        .through(List.of(directory.resolve("bin/cairn").toString()))
        .in(home)
        .withOnly(environment)
        .with(more);
  }

  /** Runs bin/cairn to its end, which must be a success; what it printed. */
  String run(Map<String, String> more, String... arguments)
      throws IOException, InterruptedException {
    Attempt attempt = attempt(more, arguments);
    assertTrue(attempt.well(), () -> String.join(" ", arguments) + " failed:\n" + attempt.output());
    return attempt.output();
  }

  /** What a command printed, and whether it succeeded. */
  record Attempt(boolean well, String output) {}

  /** Runs bin/cairn to its end. */
  Attempt attempt(Map<String, String> more, String... arguments)
      throws IOException, InterruptedException {
    Finished finished = launch(more, arguments).run(BOUND);
    return new Attempt(finished.succeeded(), finished.output());
  }
}
