package io.cairn.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A control group that limits the memory of one process together with the files that it has in the
 * page cache. Without it, a state of a gigabyte would never be read from the disk. It needs root
 * and cgroup v1, and does nothing elsewhere. Only memory that is allocated later counts.
 */
public final class MemoryLimit implements AutoCloseable {
  private static final Path ROOT = Path.of("/sys/fs/cgroup/memory");

  private static final long BYTES = 512L << 20;

  private final @Nullable Path group;

  /** Limits a process to 512 MiB more than it has now. */
  public MemoryLimit(long pid) throws IOException {
    if (!isPossible()) {
      group = null;
      return;
    }
    group = Files.createDirectory(ownGroup().resolve("cairn-bench-" + pid));
    Files.writeString(group.resolve("memory.limit_in_bytes"), Long.toString(BYTES));
    Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
  }

  public static boolean isPossible() throws IOException {
    return Files.isWritable(ownGroup().resolve("cgroup.procs"));
  }

  /** The new group lies within that of this process, whose own limit therefore stays in force. */
  private static Path ownGroup() throws IOException {
    Path groups = Path.of("/proc/self/cgroup");
    Stream<String> lines =
        (Files.exists(groups) ? Files.readAllLines(groups) : List.<String>of()).stream();
    return lines
        .filter(line -> line.contains(":memory:/"))
        .map(line -> ROOT.resolve(line.replaceFirst(".*:memory:/", "")))
        .findFirst()
        .orElse(ROOT);
  }

  /** Removes the group. Its process must have ended. */
  @Override
  public void close() throws IOException {
    if (group != null) {
      Files.delete(group);
    }
  }
}
