package io.cairn.chaos.nemesis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the state of processes from {@code /proc}. */
final class Processes {
  private Processes() {}

  static boolean exists(long pid) {
    return Files.exists(Path.of("/proc", Long.toString(pid)));
  }

  /**
   * Returns whether SIGSTOP has taken effect. In the {@code stat} file, the state T then follows
   * the process's name, which is in parentheses.
   */
  static boolean stopped(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
    return stat.startsWith(" T", stat.lastIndexOf(')') + 1);
  }
}
