package io.cairn.chaos.nemesis;

import io.cairn.chaos.Await;
import io.cairn.chaos.faults.disk.Damage;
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
  public Blast blast() {
    return Blast.AGENTS;
  }

  @Override
  public Wound strike(Scene scene, Random random) throws Exception {
    String victim = withState(scene, random);
    scene.kill(victim);
    List<Path> files = Damage.Target.LOCAL_STATE.files(scene.directory(victim));
    for (Path file : files) {
      damage.strike(file, random);
    }
    long before = dropped(scene, victim);
    scene.start(victim);
    try {
      Await.until(
          DROPPED_WITHIN,
          () -> dropped(scene, victim) > before,
          () -> victim + " drops a snapshot");
    } catch (AssertionError e) {
      throw new NotHit("%s in %d files: %s".formatted(damage, files.size(), e.getMessage()));
    }
    String evidence = "%s in each of %d files of %s, which has dropped %d snapshots or more";
    return new SeenWound(
        evidence.formatted(damage, files.size(), victim, dropped(scene, victim) - before),
        false,
        () -> {});
  }

  /**
   * Picks an agent that has local snapshots. After a restart, a single agent may hold all of them.
   * Half of the time, the agent that is held at a gate is tried first.
   */
  private static String withState(Scene scene, Random random) throws IOException, NotHit {
    List<String> agents = new ArrayList<>(scene.agents());
    Collections.shuffle(agents, random);
    if (random.nextBoolean()) {
      scene.held().ifPresent(held -> agents.add(0, held));
    }
    for (String agent : agents) {
      if (!Damage.Target.LOCAL_STATE.files(scene.directory(agent)).isEmpty()) {
        return agent;
      }
    }
    throw new NotHit("no agent has local snapshots");
  }

  private static long dropped(Scene scene, String agent) throws IOException {
    return scene.log(agent).stream().filter(line -> line.contains(DROPPED)).count();
  }
}
