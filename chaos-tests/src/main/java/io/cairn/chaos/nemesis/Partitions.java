package io.cairn.chaos.nemesis;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.LinkState;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.Leaders;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Partitions the network, waits for the expected effects, and keeps the partition for a while. The
 * partition holds data back instead of dropping it, so that data arrives after healing. The
 * processes that were cut off then rejoin with an outdated view of the cluster.
 */
record Partitions(String name, PartitionShape shape) implements NetworkNemesis {
  private static final Duration SEEN_WITHIN = Duration.ofSeconds(60);

  @Override
  public BlastRadius blastRadius() {
    return shape.blastRadius();
  }

  @Override
  public Fault inject(Cluster cluster, FaultNetwork network, Random random) throws Exception {
    Cut cut = shape.drawn(cluster, random);
    if (cut.pairs().isEmpty()) {
      throw new InjectionFailed("there is nothing to cut for " + cut.description());
    }
    Duration minDuration = Links.drawn(shape.leastMillis(), random);
    Links links = Links.set(network, cut.pairs(), LinkState.CUT);
    try {
      links.awaitAffected(cut.busy(), 1);
      String seen = effect(cluster, cut);
      String evidence =
          "%s; %d chunks held back on %d links%s"
              .formatted(cut.description(), links.affected(), cut.pairs().size(), seen);
      boolean keepsClusterAvailable =
          !cut.serving().isEmpty() && shape.blastRadius() == BlastRadius.COORDINATORS;
      return new InjectedFault(evidence, keepsClusterAvailable, minDuration, network::heal);
    } catch (Exception | AssertionError e) {
      network.heal();
      throw e;
    }
  }

  private static String effect(Cluster cluster, Cut cut) {
    StringBuilder seen = new StringBuilder();
    if (!cut.serving().isEmpty()) {
      AdminClient majority = cluster.admin(cut.serving());
      String leader = Leaders.await(SEEN_WITHIN, majority, cut.serving());
      Await.answer(SEEN_WITHIN, majority::jobs, cut.serving() + " answer");
      seen.append("; ").append(leader).append(" leads meanwhile");
      for (String agent : cut.lost()) {
        Agents.awaitState(SEEN_WITHIN, majority, agent, "LOST");
        seen.append("; ").append(agent).append(" counts as lost");
      }
    }
    for (String alone : cut.cutOff()) {
      AdminClient client = cluster.admin(List.of(alone));
      Await.until(SEEN_WITHIN, () -> refuses(client), () -> alone + " answers no read");
      seen.append("; ").append(alone).append(" answers no read");
    }
    return seen.toString();
  }

  /**
   * Returns whether a read is refused. A coordinator must not answer a read that no majority can
   * confirm.
   */
  private static boolean refuses(AdminClient client) throws InterruptedException {
    try {
      var unused = client.jobs();
      return false;
    } catch (AdminException refused) {
      return true;
    }
  }
}
