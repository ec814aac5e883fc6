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
   * Returns whether SIGSTOP has taken effect. The {@code stat} file has the process's name in
   * parentheses, followed by a letter for its state. The letter of a stopped process is T.
   */
  static boolean stopped(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
    return stat.startsWith(" T", stat.lastIndexOf(')') + 1);
  }
}
