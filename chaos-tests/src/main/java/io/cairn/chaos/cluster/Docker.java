package io.cairn.chaos.cluster;

import io.cairn.chaos.faults.Shell;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;

/** Controls this machine's Docker engine through the {@code docker} command. */
final class Docker {
  static final String IMAGE = "cairn:latest";

  private Docker() {}

  /** Returns why containers cannot run on this machine, or empty if they can. */
  static Optional<String> missing() {
    try {
      var unused = run("docker", "version");
    } catch (IOException e) {
      return Optional.of("the docker command cannot reach a Docker engine");
    }
    try {
      var unused = run("docker", "image", "inspect", IMAGE);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("there is no image " + IMAGE + "; run deploy/docker/build");
    }
  }

  /** Runs a command and returns its output without leading and trailing whitespace. */
  static String run(String... command) throws IOException {
    try {
      return Shell.run(command).strip();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted: " + String.join(" ", command));
    }
  }

  /**
   * Returns the options that run a container as this user, whose name Hadoop must be able to find.
   */
  static List<String> asThisUser() throws IOException {
    return List.of("--user", run("id", "-u"), "--volume", "/etc/passwd:/etc/passwd:ro");
  }

  /** Removes all containers with this label and the network with this name, if they exist. */
  static void remove(String name) throws IOException {
    for (String left : run("docker", "ps", "-aq", "--filter", "label=" + name).split("\\s+", -1)) {
      if (!left.isEmpty()) {
        var unused = run("docker", "rm", "--force", left);
      }
    }
    if (!run("docker", "network", "ls", "-q", "--filter", "name=" + name).isEmpty()) {
      var unused = run("docker", "network", "rm", name);
    }
  }
}
