package io.cairn.chaos.nemesis;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * Faults that consist of ordinary maintenance operations, done in quick succession. Each fault is
 * over once it has been injected, so there is nothing to heal.
 */
enum MaintenanceOperations implements Nemesis {
  /** Transfers the leadership several times in a row. */
  TRANSFER_STORM {
    @Override
    String perform(Cluster cluster, Random random) throws InjectionFailed {
      List<String> led = new ArrayList<>(List.of(cluster.leader()));
      for (int i = 0; i < TRANSFERS; i++) {
        String from = led.get(led.size() - 1);
        List<String> others = new ArrayList<>(cluster.coordinators());
        others.remove(from);
        String to = others.get(random.nextInt(others.size()));
        if (!transferred(cluster, to)) {
          continue;
        }
        led.add(cluster.leader());
      }
      long changes = 0;
      for (int i = 1; i < led.size(); i++) {
        changes += led.get(i).equals(led.get(i - 1)) ? 0 : 1;
      }
      if (changes == 0) {
        throw new InjectionFailed("leadership stayed where it was, with " + led.get(0));
      }
      return changes + " of " + TRANSFERS + " transfers done: " + String.join(" > ", led);
    }
  },

  /** Stops each coordinator with SIGTERM and restarts it, one after another. */
  ROLLING_RESTART {
    @Override
    String perform(Cluster cluster, Random random) throws Exception {
      List<String> seen = new ArrayList<>();
      for (String each : List.copyOf(cluster.coordinators())) {
        seen.add(restarted(cluster, each));
      }
      return "each restarted: " + String.join(", ", seen);
    }
  },

  /**
   * Stops each agent with SIGTERM and restarts it. Each agent must have registered again before the
   * next one is stopped.
   */
  ROLLING_RESTART_AGENTS {
    @Override
    String perform(Cluster cluster, Random random) throws Exception {
      List<String> seen = new ArrayList<>();
      for (String each : List.copyOf(cluster.agents())) {
        seen.add(restarted(cluster, each));
        Agents.awaitState(REGISTERED_WITHIN, cluster.admin(), each, "REGISTERED");
      }
      return "each restarted: " + String.join(", ", seen);
    }

    @Override
    public BlastRadius blastRadius() {
      return BlastRadius.AGENTS;
    }
  },

  /** Replaces a random coordinator, possibly the leader, with a new one that has an empty disk. */
  REPLACE_MEMBER {
    @Override
    String perform(Cluster cluster, Random random) throws Exception {
      List<String> members = cluster.coordinators();
      return replaced(cluster, members.get(random.nextInt(members.size())));
    }
  },

  /** Replaces every coordinator with a new one that has an empty disk, one after another. */
  MEMBERSHIP_STORM {
    @Override
    String perform(Cluster cluster, Random random) throws Exception {
      List<String> removed = new ArrayList<>(cluster.coordinators());
      Collections.shuffle(removed, random);
      List<String> seen = new ArrayList<>();
      for (String each : removed) {
        seen.add(replaced(cluster, each));
      }
      return String.join("; ", seen);
    }
  };

  private static final int TRANSFERS = 8;
  private static final Duration TRANSFER_BOUND = Duration.ofSeconds(30);
  private static final Duration REGISTERED_WITHIN = Duration.ofMinutes(1);

  /** Performs the operation and returns a description of what was observed. */
  abstract String perform(Cluster cluster, Random random) throws Exception;

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.COORDINATORS;
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    String seen = perform(cluster, random);
    return new InjectedFault(seen, blastRadius() == BlastRadius.COORDINATORS, () -> {});
  }

  /** Stops a process with SIGTERM, restarts it, and waits until it serves again. */
  private static String restarted(Cluster cluster, String each) throws Exception {
    long before = cluster.pid(each);
    cluster.stop(each);
    if (Processes.exists(before)) {
      throw new InjectionFailed(each + ", process " + before + ", still exists after SIGTERM");
    }
    cluster.start(each);
    cluster.awaitServing(each);
    return "%s (process %d, now %d)".formatted(each, before, cluster.pid(each));
  }

  private static String replaced(Cluster cluster, String removed) throws Exception {
    boolean led = cluster.leader().equals(removed);
    String added = cluster.replace(removed);
    List<String> now =
        cluster.admin().cluster().members().stream().map(ClusterInfo.Member::id).toList();
    if (now.contains(removed) || !now.contains(added)) {
      throw new InjectionFailed(
          removed + " was to be replaced by " + added + "; members are " + now);
    }
    return "%s%s replaced by %s, members are %s"
        .formatted(removed, led ? ", which led," : "", added, now);
  }

  /**
   * Requests a transfer of leadership and waits for the answer. Returns false if the leader
   * refuses, for example because the target lags behind.
   */
  static boolean transferred(Cluster cluster, String to) {
    AdminClient once = cluster.admin().withRequestId(UUID.randomUUID().toString());
    return Await.answer(
        TRANSFER_BOUND,
        () -> {
          try {
            var unused = once.transferLeadershipTo(to);
            return true;
          } catch (AdminException e) {
            if (!e.isRefusal()) {
              throw e;
            }
            return false;
          }
        },
        "an answer to the transfer to " + to);
  }
}
