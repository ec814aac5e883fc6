package io.cairn.chaos.faults;

import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.time.Duration;

/** Runs commands of the system, within bounds. */
public final class Shell {
  private static final Duration BOUND = Duration.ofSeconds(60);

  private Shell() {}

  /**
   * What the command says, on both streams.
   *
   * @throws IOException when it cannot be run, fails or does not end
   */
  public static String run(String... command) throws IOException, InterruptedException {
    return Launch.of(command).run(BOUND).requireSuccess();
  }

  /** Whether there is such a command on the path of root. */
  public static boolean has(String command) throws InterruptedException {
    try {
      run("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin command -v \"$0\"", command);
      return true;
    } catch (IOException absent) {
      return false;
    }
  }
}
