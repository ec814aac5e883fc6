package io.cairn.chaos;

import io.cairn.localcluster.Await;
import io.cairn.protocol.v1.SnapshotHandle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The files of a job in its store, and which of them its retained checkpoints need. Each checkpoint
 * has a segment of its own for each task, and refers to that of the checkpoint before.
 */
final class RetainedFiles {
  private static final String PENDING = ".pending";
  private static final String CHANGING = "changing";

  private final Path top;
  private final int tasks;
  private final int retained;

  RetainedFiles(Path top, int tasks, int retained) {
    this.top = top;
    this.tasks = tasks;
    this.retained = retained;
  }

  /** Writes a task's segment of a checkpoint, as its agent would. */
  SnapshotHandle write(long checkpoint, int task) throws IOException {
    Path segment = top.resolve(segment(checkpoint, task));
    Files.createDirectories(segment.getParent());
    Files.writeString(segment, "state of " + task + " at " + checkpoint);
    SnapshotHandle.Builder handle =
        SnapshotHandle.newBuilder()
            .setSegment(segment(checkpoint, task))
            .addSegments(segment(checkpoint, task))
            .setIndexLength(1)
            .setStateBytes(1);
    if (checkpoint > 1) {
      handle.addSegments(segment(checkpoint - 1, task));
    }
    return handle.build();
  }

  private static String segment(long checkpoint, int task) {
    return "segments/" + checkpoint + "-1-a1-" + task + ".seg";
  }

  /** What the retained checkpoints need when this one is the newest. */
  SortedSet<String> needed(long newest) {
    SortedSet<String> needed = new TreeSet<>();
    for (long id = newest; id > newest - retained; id--) {
      for (int task = 0; task < tasks; task++) {
        needed.add(segment(id, task));
        needed.add(segment(id - 1, task));
      }
    }
    for (long id = newest - 1; id > newest - retained; id--) {
      needed.add("checkpoints/" + id + "/_metadata"); // the newest may not be published yet
    }
    return needed;
  }

  /** Waits until there is what is needed, and nothing else. */
  void awaitExactly(long newest) {
    SortedSet<String> wanted = needed(newest);
    wanted.add("checkpoints/" + newest + "/_metadata");
    Await.until(
        CoordinatorProcesses.BOUND,
        () -> files().equals(wanted),
        () -> "nothing but " + wanted + ", there is " + files());
  }

  /** What is there, listed when nobody deleted beside it. */
  SortedSet<String> unchanging() {
    SortedSet<String> found = files();
    while (found.stream().anyMatch(file -> file.startsWith(CHANGING))) {
      found = files();
    }
    return found;
  }

  private SortedSet<String> files() {
    SortedSet<String> found = new TreeSet<>();
    try (Stream<Path> all = Files.walk(top)) {
      all.filter(Files::isRegularFile).forEach(path -> found.add(top.relativize(path).toString()));
      // What a leader left that died while it published goes with the checkpoint's directory.
      found.removeIf(path -> path.endsWith(PENDING) && found.contains(path.replace(PENDING, "")));
    } catch (IOException | UncheckedIOException e) {
      found.add(CHANGING + " while it is listed: " + e.getMessage());
    }
    return found;
  }
}
