package io.cairn.chaos;

import io.cairn.localcluster.ClusterPlan;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.failpoint.FailpointPlan;
import io.cairn.process.launch.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * At a failpoint of agents a1 and a2 is a gate: while it is closed, whoever comes there waits. So a
 * checkpoint stays where a test wants it, however busy the machine is. Of one thread.
 */
final class AgentGates {
  private static final List<String> AGENTS = List.of("a1", "a2");
  private static final int SLOTS = 8;

  private final Path directory;
  private final Failpoint gate;

  /** All open; in an empty directory. */
  AgentGates(Path directory, Failpoint gate) throws IOException {
    this.directory = directory;
    this.gate = gate;
    for (String agent : AGENTS) {
      open(agent);
    }
  }

  /** The plan with these agents. */
  ClusterPlan in(ClusterPlan plan) {
    List<String> jvm = new ArrayList<>(Jvm.quickStart(384));
    jvm.add("-D" + FailpointPlan.PROPERTY + "=" + gate.kebab() + ":hold=" + directory + "/{agent}");
    return plan.withAgents(AGENTS, SLOTS, jvm);
  }

  /** Whoever comes there from now on waits. */
  void close(String agent) throws IOException {
    Files.delete(directory.resolve(agent));
  }

  /** Whoever waits there goes on, and whoever comes. */
  void open(String agent) throws IOException {
    if (!Files.exists(directory.resolve(agent))) {
      Files.createFile(directory.resolve(agent));
    }
  }
}
