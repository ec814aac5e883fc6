package io.cairn.chaos.nemesis;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import java.time.Duration;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/**
 * Faults that fill an agent's disk or make it fail. A fault has taken effect once the admin API
 * reports the disk error as the reason why a checkpoint was aborted or a job restarted.
 */
enum AgentDisks implements Nemesis {
  /** Fills the disk. Healing frees the space again. */
  AGENT_DISK_FULL("No space left on device") {
    @Override
    void begin(SmallDisk disk) throws Exception {
      var unused = disk.fill();
    }

    @Override
    void end(Cluster cluster, String victim, SmallDisk disk) throws Exception {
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
    void end(Cluster cluster, String victim, SmallDisk disk) throws Exception {
      cluster.kill(victim);
      disk.recover();
      cluster.start(victim);
    }
  };

  private static final Duration REPORTED_WITHIN = Duration.ofSeconds(90);

  private final String errorText;

  AgentDisks(String errorText) {
    this.errorText = errorText;
  }

  abstract void begin(SmallDisk disk) throws Exception;

  abstract void end(Cluster cluster, String victim, SmallDisk disk) throws Exception;

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.AGENTS;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.DISKS);
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    String victim = Victims.AGENT.choose(cluster, random).get(0);
    SmallDisk disk = CoordinatorDisks.disk(cluster, victim);
    Set<String> before = reasons(cluster);
    begin(disk);
    // Release any agent that waits at a failpoint, because it would write nothing.
    cluster.openGates();
    String[] reported = {""};
    try {
      Await.until(
          REPORTED_WITHIN,
          () -> {
            Set<String> now = reasons(cluster);
            now.removeAll(before);
            reported[0] = now.stream().findFirst().orElse("");
            return !now.isEmpty();
          },
          () -> "a reason with '" + errorText + "' after the disk fault on " + victim);
    } catch (AssertionError e) {
      end(cluster, victim, disk);
      throw new InjectionFailed(String.valueOf(e.getMessage()));
    }
    return new InjectedFault(
        "the disk of " + victim + ": " + reported[0], false, () -> end(cluster, victim, disk));
  }

  /**
   * Returns the reasons for aborted checkpoints and job restarts that mention this fault's error.
   */
  private Set<String> reasons(Cluster cluster) throws InterruptedException {
    Set<String> reasons = new HashSet<>();
    for (JobInfo job : cluster.admin().jobs()) {
      reasons.add("job %d, attempt %d: %s".formatted(job.id(), job.attempt(), job.reason()));
      for (CheckpointInfo row : JobHandle.of(cluster::admin, job.id()).checkpoints()) {
        reasons.add("checkpoint %d of job %d: %s".formatted(row.id(), job.id(), row.reason()));
      }
    }
    reasons.removeIf(reason -> !reason.contains(errorText));
    return reasons;
  }
}
