package io.cairn.distribution;

import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds projects outside with the Maven of this machine, whose cache has what our own build needs.
 * Our artifacts come into it from the archive, and are taken out again; tests in other processes
 * wait until then.
 */
record MavenCache(Path ours, boolean wasThere, FileChannel lock) implements AutoCloseable {
  private static final Duration BOUND = Duration.ofMinutes(8);

  static MavenCache open() throws IOException {
    Path ours = Path.of(System.getProperty("user.home"), ".m2/repository/io/cairn");
    Path file = Path.of(System.getProperty("java.io.tmpdir"), "cairn-test-maven.lock");
    FileChannel lock = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    var unused = lock.lock(); // until the channel is closed
    return new MavenCache(ours, Files.exists(ours), lock);
  }

  void build(Path project) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "package"));
    if ("offline=true".equals(System.getProperty("cairn.maven"))) {
      command.add("-o");
    }
    Launch.of(command)
        .in(project)
        .with(Map.of("JAVA_HOME", System.getProperty("java.home")))
        .without("MAVEN_OPTS")
        .run(BOUND)
        .requireSuccess();
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      if (!wasThere && Files.exists(ours)) {
        try (Stream<Path> files = Files.walk(ours)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
    }
  }
}
