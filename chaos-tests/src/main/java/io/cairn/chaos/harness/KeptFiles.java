package io.cairn.chaos.harness;

import io.cairn.chaos.cluster.ChaosCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Copies the logs and histories out of a cluster's directory before that directory is deleted. */
final class KeptFiles {
  private KeptFiles() {}

  static void copy(ChaosCluster cluster, Path keep, Consumer<String> progress) throws IOException {
    Path logs = Files.createDirectories(keep.resolve("logs"));
    try (Stream<Path> files = Files.list(cluster.home().resolve("logs"))) {
      for (Path file : files.toList()) {
        copy(file, logs.resolve(String.valueOf(file.getFileName())), progress);
      }
    }
    Path histories = Files.createDirectories(keep.resolve("histories"));
    List<String> names = new ArrayList<>(cluster.everCoordinators());
    names.addAll(cluster.agents());
    for (String name : names) {
      if (Files.exists(cluster.history(name))) {
        copy(cluster.history(name), histories.resolve(name + ".jsonl"), progress);
      }
    }
  }

  /**
   * Copies one file. A file on a failed disk is only reported, so that the other files are kept and
   * the error does not hide the outcome of the run.
   */
  private static void copy(Path from, Path to, Consumer<String> progress) {
    try {
      Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      progress.accept("cannot keep a copy of " + from + ": " + e.getMessage());
    }
  }
}
