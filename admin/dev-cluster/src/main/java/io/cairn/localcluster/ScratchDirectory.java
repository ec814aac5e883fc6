package io.cairn.localcluster;

import io.cairn.agent.Directories;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Launch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory that is removed when it is closed, or when this process is killed. To
 * handle a kill, a helper shell reads from a pipe that only this process holds open. The pipe
 * closes when this process dies, and the shell then removes the directory.
 */
final class ScratchDirectory implements Closeable {
  /**
   * The script of the helper shell. It ignores the terminal's signals. Before it removes the
   * directory, it waits a moment so that the other child processes can end.
   */
  private static final String REAPER =
      "trap '' INT TERM HUP; cat >/dev/null; sleep 1;"
          + " rm -rf -- \"$1\" || { sleep 2; rm -rf -- \"$1\"; }";

  private final Path path;
  private final boolean keep;
  private final @Nullable ChildProcess reaper;

  private ScratchDirectory(Path path, boolean keep, @Nullable ChildProcess reaper) {
    this.path = path;
    this.keep = keep;
    this.reaper = reaper;
  }

  /**
   * Creates a directory inside the system's temporary directory.
   *
   * @param keep whether to keep the directory at the end
   */
  static ScratchDirectory create(String prefix, boolean keep) throws IOException {
    Path path = Files.createTempDirectory(prefix).toRealPath();
    if (keep) {
      return new ScratchDirectory(path, true, null);
    }
    ChildProcess reaper =
        Launch.of("/bin/sh", "-c", REAPER, "cairn-scratch-reaper", path.toString())
            .startSilent("reaper");
    return new ScratchDirectory(path, false, reaper);
  }

  Path path() {
    return path;
  }

  boolean kept() {
    return keep;
  }

  /**
   * Removes the directory, unless it is to be kept. All processes that write to it must have ended.
   */
  @Override
  public void close() throws IOException {
    if (keep) {
      return;
    }
    Directories.delete(path);
    if (reaper != null) {
      reaper.kill();
    }
  }
}
