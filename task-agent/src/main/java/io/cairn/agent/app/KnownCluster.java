package io.cairn.agent.app;

import io.cairn.storage.snapshot.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Stores the cluster's id and the last known addresses of its coordinators in a file, so that these
 * values survive restarts of the agent. Any thread may read the values, but only the agent's
 * decision thread may change them.
 */
final class KnownCluster {

  private static final String CLUSTER = "cluster ";
  private static final String COORDINATOR = "coordinator ";

  private final Path file;
  private volatile Facts facts;

  private record Facts(String clusterId, List<String> coordinators) {
    Facts {
      coordinators = List.copyOf(coordinators);
    }
  }

  private KnownCluster(Path file, Facts facts) {
    this.file = file;
    this.facts = facts;
  }

  /** Reads the file. A missing file means that the agent has not joined a cluster yet. */
  static KnownCluster read(Path file) throws IOException {
    List<String> lines;
    try {
      lines = Files.readAllLines(file);
    } catch (NoSuchFileException e) {
      return new KnownCluster(file, new Facts("", List.of()));
    }
    if (lines.isEmpty() || !lines.get(0).startsWith(CLUSTER)) {
      throw new IOException(
          file + " is damaged: it should begin with '" + CLUSTER + "ID'; restore or delete it");
    }
    List<String> coordinators =
        lines.stream()
            .filter(line -> line.startsWith(COORDINATOR))
            .map(line -> line.substring(COORDINATOR.length()))
            .toList();
    return new KnownCluster(
        file, new Facts(lines.get(0).substring(CLUSTER.length()), coordinators));
  }

  /** Returns the id of this agent's cluster, or an empty string if it has not joined one. */
  String clusterId() {
    return facts.clusterId();
  }

  /**
   * Returns the addresses at which the coordinators accept sessions, or an empty list if none have
   * been received.
   */
  List<String> coordinators() {
    return facts.coordinators();
  }

  /**
   * Records that this agent has joined the cluster. Only the first registration of a data directory
   * waits for the disk here. The agent has no tasks then, and must get none before the id is
   * durable.
   */
  void joined(String clusterId) throws IOException {
    if (!clusterId.equals(facts.clusterId())) {
      facts = new Facts(clusterId, facts.coordinators());
      store();
    }
  }

  /**
   * Notes the current addresses of the coordinators, and returns whether {@link #store} is due. An
   * empty list is ignored.
   */
  boolean noteCoordinators(List<String> addresses) {
    boolean news =
        !addresses.isEmpty() && !clusterId().isEmpty() && !addresses.equals(coordinators());
    if (news) {
      facts = new Facts(facts.clusterId(), addresses);
    }
    return news;
  }

  /** Writes the current values to the file. Any thread may call this method. */
  synchronized void store() throws IOException {
    Facts now = facts;
    StringBuilder text = new StringBuilder(CLUSTER).append(now.clusterId()).append('\n');
    now.coordinators().forEach(a -> text.append(COORDINATOR).append(a).append('\n'));
    DurableFiles.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
  }
}
