package io.cairn.chaos.faults;

import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.time.Duration;

/** Runs system commands with a timeout. */
public final class Shell {
  private static final Duration BOUND = Duration.ofSeconds(60);

  private Shell() {}

  /**
   * Runs a command and returns its standard output and standard error together.
   *
   * @throws IOException if the command cannot be started, fails or times out
   */
  public static String run(String... command) throws IOException, InterruptedException {
    return Launch.of(command).run(BOUND).requireSuccess();
  }

  /** Returns whether the command exists on the path, in {@code /usr/sbin} or in {@code /sbin}. */
  public static boolean has(String command) throws InterruptedException {
    try {
      run("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin command -v \"$0\"", command);
      return true;
    } catch (IOException absent) {
      return false;
    }
  }
}
