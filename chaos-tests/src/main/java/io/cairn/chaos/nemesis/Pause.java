package io.cairn.chaos.nemesis;

import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Suspends the leader or an agent with SIGSTOP, and waits until the cluster has noticed. For the
 * leader, this means that another coordinator has been elected. For an agent, it means that the
 * agent's lease has expired. Healing sends SIGCONT, so the process resumes with an outdated view of
 * the cluster.
 */
record Pause(String name, Victims victims) implements Nemesis {
  private static final Duration NOTICED_WITHIN = Duration.ofSeconds(60);

  @Override
  public BlastRadius blastRadius() {
    return victims.blastRadius();
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    List<String> chosen = victims.choose(cluster, random);
    for (String victim : chosen) {
      cluster.pause(victim);
      long pid = cluster.pid(victim);
      Await.until(NOTICED_WITHIN, () -> Processes.stopped(pid), () -> victim + " is suspended");
    }
    InjectedFault.Healing resumed =
        () -> {
          for (String each : chosen) {
            cluster.resume(each);
          }
        };
    try {
      String seen = "in state T after SIGSTOP: " + String.join(", ", chosen);
      return new InjectedFault(
          seen + noticed(cluster, chosen.get(0)),
          victims.keepsClusterAvailable(cluster, chosen),
          resumed);
    } catch (Exception | AssertionError e) {
      resumed.run();
      throw e;
    }
  }

  private String noticed(Cluster cluster, String victim) {
    switch (victims) {
      case LEADER -> {
        String[] now = {""};
        Await.until(
            NOTICED_WITHIN,
            () -> {
              now[0] = cluster.leader();
              return !now[0].equals(victim);
            },
            () -> "a leader other than " + victim);
        return "; " + now[0] + " leads meanwhile";
      }
      case AGENT -> {
        Agents.awaitState(NOTICED_WITHIN, cluster.admin(), victim, "LOST");
        return "; it counts as lost";
      }
      default -> {
        return "";
      }
    }
  }
}
