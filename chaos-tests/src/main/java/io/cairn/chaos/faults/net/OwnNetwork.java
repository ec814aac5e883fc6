package io.cairn.chaos.faults.net;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Runs a main class in new network and mount namespaces. Their only interface is a loopback, and
 * their firewall rules and mounts end with their last process.
 */
public final class OwnNetwork {
  /** The system property that names the network namespace which the process has left. */
  private static final String OUTER = "cairn.chaos.outer-network";

  private static final List<String> UNSHARE =
      List.of("unshare", "--net", "--mount", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");
  private static final Duration LONGEST_SILENCE = Duration.ofDays(1);

  private OwnNetwork() {}

  /** Returns why this machine cannot make such namespaces with a firewall, or empty if it can. */
  public static Optional<String> missing() throws InterruptedException {
    try {
      Launch.of("nft", "list", "ruleset")
          .through(UNSHARE)
          .run(Duration.ofMinutes(1))
          .requireSuccess();
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "a network namespace needs root, iproute2 and nftables: " + e.getMessage());
    }
  }

  /** Returns whether {@link #run} has started this process. */
  public static boolean isEntered() throws IOException {
    String outer = System.getProperty(OUTER);
    return outer != null && !outer.equals(current());
  }

  private static String current() throws IOException {
    return Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
  }

  /** Runs a main class, prints its output, copies that to a log, and returns the exit code. */
  public static int run(Jvm jvm, Class<?> main, List<String> arguments, Path log)
      throws IOException {
    try (ChildProcess child =
        Launch.of(jvm.with("-D" + OUTER + "=" + current()).command(main.getName(), arguments))
            .through(UNSHARE)
            .endingWithParent(Signal.KILL)
            .errorsAsOutput()
            .start(main.getSimpleName(), log)) {
      while (true) {
        Optional<String> line = child.nextLine(LONGEST_SILENCE);
        if (line.isEmpty()) {
          return child.awaitExitCode(Duration.ofMinutes(1));
        }
        System.out.println(line.get());
      }
    }
  }
}
