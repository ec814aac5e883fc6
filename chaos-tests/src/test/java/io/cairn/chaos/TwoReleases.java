package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Loopback, where each process runs an older release until it is upgraded, and again if set back.
 */
final class TwoReleases extends Unhurried {
  private final Path olderLibraries;
  private final Set<String> upgraded = ConcurrentHashMap.newKeySet();

  /** {@code olderLibraries}: a directory with all jars of the older release. */
  TwoReleases(Path olderLibraries) {
    this.olderLibraries = olderLibraries;
  }

  /** The jobs of the older release: its agents cannot run newer ones. */
  Path examples() throws IOException {
    return ExampleFiles.jarIn(olderLibraries);
  }

  /** Runs a command of the older release, because this release's commands need a newer cluster. */
  void cairn(LocalCluster cluster, List<String> words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", olderLibraries + "/*", CairnMain.class.getName()));
    command.addAll(words);
    command.add(
        "--coordinators="
            + String.join(",", cluster.adminAddresses().stream().map(HostPort::toString).toList()));
    Path said = Files.createTempFile(cluster.directory(), "command", ".log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(said.toFile()).start();
    try {
      assertTrue(process.waitFor(3, TimeUnit.MINUTES), "the command does not end");
      assertEquals(0, process.exitValue(), Files.readString(said));
    } finally {
      process.destroyForcibly();
    }
  }

  /** At its next start the process runs this release. */
  void upgrade(String id) {
    upgraded.add(id);
  }

  /** At its next start the process runs the older one. */
  void setBack(String id) {
    upgraded.remove(id);
  }

  @Override
  public List<String> command(String id, Path cluster, List<String> command) {
    List<String> words = new ArrayList<>(command);
    if (!upgraded.contains(id)) {
      words.set(words.indexOf("-cp") + 1, olderLibraries + "/*");
    }
    return words;
  }
}
