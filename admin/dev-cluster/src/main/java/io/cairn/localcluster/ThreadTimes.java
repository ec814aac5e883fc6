package io.cairn.localcluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What Linux's scheduler has counted for one thread.
 *
 * @param runningNanos how long the thread has run
 * @param waitingNanos how long it has been ready to run, but had no processor
 */
record ThreadTimes(long runningNanos, long waitingNanos) {
  static final ThreadTimes NONE = new ThreadTimes(0, 0);

  /** Returns the times of all threads in the descendants of this process. */
  static Map<String, ThreadTimes> ofDescendants() {
    Map<String, ThreadTimes> all = new HashMap<>();
    ProcessHandle.current().descendants().forEach(child -> all.putAll(ofProcess(child.pid())));
    return all;
  }

  /** Returns the times of a process's threads by a unique name, or none on another system. */
  static Map<String, ThreadTimes> ofProcess(long pid) {
    Map<String, ThreadTimes> all = new HashMap<>();
    try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
      threads.forEach(thread -> all.put(thread.toString(), of(thread)));
      return all;
    } catch (IOException | UncheckedIOException endedOrNoLinux) {
      return Map.of();
    }
  }

  private static ThreadTimes of(Path thread) {
    try {
      String[] fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
      return new ThreadTimes(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
    } catch (IOException | RuntimeException ended) {
      return NONE;
    }
  }
}
