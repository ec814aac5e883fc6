package io.cairn.agent.code;

import io.cairn.protocol.v1.Library;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The class loader for the next version of a job, made while the present version still runs.
 * Loading and verifying the classes of a framework such as Flink takes seconds, which would
 * otherwise be a part of the upgrade's pause. No class is initialized, so none of the new version's
 * code runs yet.
 *
 * @param sinceNanos when it was made, by the clock of {@link JobLoaders}
 */
record PreparedLoader(
    String jarSha256,
    List<Library> libraries,
    JobClassLoader loader,
    JobJars.Pinned files,
    long sinceNanos) {

  /** The upgrade waits for this work, so it is broken off on an overloaded machine. */
  private static final Duration LONGEST = Duration.ofSeconds(15);

  /** Loads those of the named classes that the new version has. */
  void load(Collection<String> names) {
    long deadline = System.nanoTime() + LONGEST.toNanos();
    for (String name : names) {
      try {
        var unused = loader.loadClass(name).getDeclaredConstructors(); // This links the class.
      } catch (ClassNotFoundException | LinkageError | SecurityException e) {
        // If the new version needs this class, its task fails and says why.
      }
      if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
        return;
      }
    }
  }

  void close() throws IOException {
    try (files) {
      loader.close();
    }
  }
}
