package io.cairn.chaos.nemesis;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.chaos.Await;
import io.cairn.chaos.faults.disk.SmallDisk;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/**
 * Faults that fill an agent's disk or make it fail. A fault counts as hit when the admin API
 * reports the disk error as the reason for an aborted checkpoint or a restart.
 */
enum AgentDisks implements Nemesis {
  /** Fills the disk. Healing frees the space again. */
  AGENT_DISK_FULL("No space left on device") {
    @Override
    void begin(SmallDisk disk) throws Exception {
      var unused = disk.fill();
    }

    @Override
    void end(Scene scene, String victim, SmallDisk disk) throws Exception {
      disk.free();
    }
  },

  /** Makes every write fail. Healing restarts the agent with the data that was synced. */
  AGENT_DISK_ERROR("nput/output error") {
    @Override
    void begin(SmallDisk disk) throws Exception {
      disk.fail();
    }

    @Override
    void end(Scene scene, String victim, SmallDisk disk) throws Exception {
      scene.kill(victim);
      disk.recover();
      scene.start(victim);
    }
  };

  private static final Duration TOLD_WITHIN = Duration.ofSeconds(90);

  private final String words;

  AgentDisks(String words) {
    this.words = words;
  }

  abstract void begin(SmallDisk disk) throws Exception;

  abstract void end(Scene scene, String victim, SmallDisk disk) throws Exception;

  @Override
  public Blast blast() {
    return Blast.AGENTS;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.DISKS);
  }

  @Override
  public Wound strike(Scene scene, Random random) throws Exception {
    String victim = Victims.AGENT.choose(scene, random).get(0);
    SmallDisk disk = CoordinatorDisks.disk(scene, victim);
    Set<String> before = reasons(scene);
    begin(disk);
    scene.letGo(); // An agent that is held at a gate would write nothing.
    String[] told = {""};
    try {
      Await.until(
          TOLD_WITHIN,
          () -> {
            Set<String> now = reasons(scene);
            now.removeAll(before);
            told[0] = now.stream().findFirst().orElse("");
            return !now.isEmpty();
          },
          () -> "a reason with '" + words + "', as the disk of " + victim + " is struck");
    } catch (AssertionError e) {
      end(scene, victim, disk);
      throw new NotHit(String.valueOf(e.getMessage()));
    }
    return new SeenWound(
        "the disk of " + victim + ": " + told[0], false, () -> end(scene, victim, disk));
  }

  /**
   * Returns the reasons for aborted checkpoints and job restarts that mention this fault's error.
   */
  private Set<String> reasons(Scene scene) throws InterruptedException {
    Set<String> reasons = new HashSet<>();
    for (JsonNode job : scene.admin().get("jobs").path("jobs")) {
      long id = job.path("id").asLong();
      JsonNode view = scene.admin().get("jobs/" + id);
      reasons.add(
          "job %d, attempt %d: %s"
              .formatted(id, view.path("attempt").asLong(), view.path("reason").asText()));
      for (JsonNode row : scene.admin().get("jobs/" + id + "/checkpoints").path("checkpoints")) {
        reasons.add(
            "checkpoint %d of job %d: %s"
                .formatted(row.path("id").asLong(), id, row.path("reason").asText()));
      }
    }
    reasons.removeIf(reason -> !reason.contains(words));
    return reasons;
  }
}
