package io.cairn.chaos.nemesis;

import io.cairn.admin.AdminException;
import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.storage.blob.AppendingStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * The faults of a highly available HDFS. Each stays until the jobs make progress. Meanwhile no file
 * may be closed with a single replica, and an alarm must name a faulty DataNode.
 */
enum HdfsFaults implements Nemesis {
  /** The active NameNode is killed, and the standby takes over. */
  NAMENODE_FAILOVER,
  /** The active NameNode freezes, and the standby takes over. */
  NAMENODE_FREEZES,
  DATANODE_DIES,
  DATANODE_FREEZES,
  /** A DataNode takes seconds for each packet, but no client runs into a timeout. */
  DATANODE_SLOW,
  /** All DataNodes are killed at once and started again, which breaks every open pipeline. */
  DATANODES_RESTART;

  @Override
  public BlastRadius blastRadius() {
    return BlastRadius.STORE;
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.HDFS_PAIR);
  }

  @Override
  public Fault inject(Cluster cluster, Random random) throws Exception {
    HdfsPair pair =
        cluster.hdfsPair().orElseThrow(() -> new InjectionFailed("HDFS has a single NameNode"));
    if (this == DATANODES_RESTART) {
      pair.restartDataNodes();
      Fault over = new InjectedFault("all DataNodes were killed and started", false, () -> {});
      return new Lasting(over, cluster, pair, "", true);
    }
    boolean ofNameNode = this == NAMENODE_FAILOVER || this == NAMENODE_FREEZES;
    String victim =
        ofNameNode
            ? pair.active()
            : HdfsPair.DATANODES.get(random.nextInt(HdfsPair.DATANODES.size()));
    if (!Processes.exists(pair.pid(victim))) {
      throw new InjectionFailed(victim + " was dead before the fault");
    }
    String who = victim + " at " + pair.address(victim);
    InjectedFault.Healing restart =
        () -> {
          pair.kill(victim);
          pair.start(victim);
        };
    Fault fault =
        switch (this) {
          case NAMENODE_FAILOVER, DATANODE_DIES -> {
            pair.kill(victim);
            yield new InjectedFault(who + " was killed", false, restart);
          }
          case NAMENODE_FREEZES, DATANODE_FREEZES -> {
            cluster.pause(victim);
            yield new InjectedFault(
                who + " is frozen", false, ofNameNode ? restart : () -> cluster.resume(victim));
          }
          case DATANODES_RESTART -> throw new IllegalStateException("it has no single victim");
          case DATANODE_SLOW -> {
            Path file = Files.createFile(pair.slowWhile(victim));
            yield new InjectedFault(who + " is slow", false, () -> Files.delete(file));
          }
        };
    if (ofNameNode) {
      cluster.openGates(); // The held process runs into the time without an active NameNode.
      pair.failOver();
    }
    String subject = ofNameNode ? "" : "DataNode " + pair.address(victim);
    return new Lasting(fault, cluster, pair, subject, false);
  }

  /**
   * A fault with the subject of the alarm that it must raise, if any.
   *
   * @param recovers whether HDFS may have closed a broken file with the first DataNode that came
   *     back. The fault then lasts until HDFS has copied that replica.
   */
  private record Lasting(
      Fault fault, Cluster cluster, HdfsPair pair, String subject, boolean recovers)
      implements Fault {
    @Override
    public String evidence() {
      return fault.evidence();
    }

    @Override
    public boolean lastsUntilProgress() {
      return true;
    }

    @Override
    public boolean inspect() throws Exception {
      try {
        List<String> single = pair.singleReplicas();
        if (recovers) {
          return single.isEmpty();
        }
        if (!single.stream().allMatch(file -> file.contains(AppendingStore.MARK))) {
          throw new AssertionError("these files have a single replica: " + single);
        }
        if (!single.isEmpty()) {
          return false; // A restarted DataNode has dropped its outdated replica of an open file.
        }
        return subject.isEmpty()
            || cluster.admin().health().alarms().stream()
                .anyMatch(alarm -> alarm.subjects().contains(subject));
      } catch (IOException | AdminException notYet) {
        return false;
      }
    }

    @Override
    public void heal() throws Exception {
      fault.heal();
    }
  }
}
