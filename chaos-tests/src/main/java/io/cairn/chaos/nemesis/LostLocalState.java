package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.disk.Damage;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Kills an agent, damages every file of its local snapshots, and restarts it. The agent must drop
 * those snapshots and restore its state from the blob store.
 */
record LostLocalState(String name, Damage damage) implements Nemesis {
  private static final String DROPPED = "a local snapshot is dropped";
  private static final Duration DROPPED_WITHIN = Duration.ofSeconds(60);

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.AGENTS;
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    String victim = withState(cluster, random);
    cluster.kill(victim);
    List<Path> files = Damage.Target.LOCAL_STATE.files(cluster.directory(victim));
    for (Path file : files) {
      damage.inject(file, random);
    }
    long before = dropped(cluster, victim);
    cluster.start(victim);
    try {
      Await.until(
          DROPPED_WITHIN,
          () -> dropped(cluster, victim) > before,
          () -> victim + " drops a snapshot");
    } catch (AssertionError e) {
      throw new InjectionFailed(
          "%s in %d files: %s".formatted(damage, files.size(), e.getMessage()));
    }
    String evidence = "%s in each of %d files of %s, which has dropped %d snapshots or more";
    return new InjectedFault(
        evidence.formatted(damage, files.size(), victim, dropped(cluster, victim) - before),
        false,
        () -> {});
  }

  /**
   * Picks an agent that has local snapshots. An agent may have none, because a restart may have
   * placed all tasks on another agent. If the harness is making an agent wait at a failpoint, that
   * agent is tried first half of the time.
   */
  private static String withState(Cluster cluster, Random random)
      throws IOException, InjectionFailed {
    List<String> agents = new ArrayList<>(cluster.agents());
    Collections.shuffle(agents, random);
    if (random.nextBoolean()) {
      cluster.held().ifPresent(held -> agents.add(0, held));
    }
    for (String agent : agents) {
      if (!Damage.Target.LOCAL_STATE.files(cluster.directory(agent)).isEmpty()) {
        return agent;
      }
    }
    throw new InjectionFailed("no agent has local snapshots");
  }

  private static long dropped(Cluster cluster, String agent) throws IOException {
    return cluster.log(agent).stream().filter(line -> line.contains(DROPPED)).count();
  }
}
