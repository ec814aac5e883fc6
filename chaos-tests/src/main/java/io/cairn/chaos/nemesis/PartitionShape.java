package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The shapes of network partition among coordinators and agents. Each time a partition is injected,
 * its shape picks anew which processes to separate.
 */
enum PartitionShape {
  /** Separates the leader from all other coordinators and all agents. */
  ISOLATE_LEADER(BlastRadius.COORDINATORS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      String leader = cluster.leader();
      Set<Pair> pairs = Partition.isolate(leader, Links.allProcesses(cluster));
      return leaderLost(cluster, leader, leader + ", the leader, is isolated", pairs);
    }
  },

  /** Separates a follower from all other processes. */
  ISOLATE_FOLLOWER(BlastRadius.COORDINATORS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      String leader = cluster.leader();
      String alone = shuffled(others(cluster, leader), random).get(0);
      Set<Pair> pairs = Partition.isolate(alone, Links.allProcesses(cluster));
      return new Cut(
          alone + ", a follower, is isolated",
          pairs,
          Set.of(new Pair(leader, alone)),
          others(cluster, alone),
          List.of(alone),
          List.of());
    }
  },

  /**
   * Separates an agent from all other processes. The agent and its tasks are then declared lost.
   */
  ISOLATE_AGENT(BlastRadius.AGENTS) {
    @Override
    Cut drawn(Cluster cluster, Random random) throws InjectionFailed {
      String alone = Victims.AGENT.choose(cluster, random).get(0);
      Set<Pair> pairs = Partition.isolate(alone, Links.allProcesses(cluster));
      Set<Pair> busy = Set.of(new Pair(alone, cluster.leader()));
      return new Cut(
          alone + " is isolated", pairs, busy, cluster.coordinators(), List.of(), List.of(alone));
    }
  },

  /**
   * Separates the agents from each other, but not from the coordinators. The connections between
   * the agents time out after ten seconds, so the jobs fail and restart.
   */
  CUT_AGENTS(BlastRadius.AGENTS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      Set<Pair> pairs = Partition.between(cluster.agents());
      return new Cut(
          cluster.agents() + " are cut off from each other",
          pairs,
          Set.of(),
          cluster.coordinators(),
          List.of(),
          List.of());
    }

    @Override
    int leastMillis() {
      return LONGER_THAN_PATIENCE_MILLIS;
    }
  },

  /**
   * Splits the cluster into a smaller and a larger side. The smaller side has a minority of the
   * coordinators, including the leader, and at most half of the agents.
   */
  HALVES(BlastRadius.AGENTS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      String leader = cluster.leader();
      List<String> minority = new ArrayList<>(List.of(leader));
      List<String> followers = shuffled(others(cluster, leader), random);
      minority.addAll(followers.subList(0, (cluster.coordinators().size() - 1) / 2 - 1));
      List<String> serving = new ArrayList<>(cluster.coordinators());
      serving.removeAll(minority);
      List<String> agents = shuffled(cluster.agents(), random);
      List<String> lost = agents.subList(0, agents.size() / 2);
      List<String> side = new ArrayList<>(minority);
      side.addAll(lost);
      Set<Pair> pairs = Partition.apart(side, Links.allProcesses(cluster));
      return new Cut(
          side + " are cut off from the others",
          pairs,
          from(leader, serving, pairs),
          serving,
          minority,
          lost);
    }
  },

  /**
   * Picks one follower as a bridge, and splits the other coordinators into two halves. The halves
   * cannot reach each other, but both reach the bridge.
   */
  BRIDGE(BlastRadius.COORDINATORS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      String leader = cluster.leader();
      List<String> all = shuffled(cluster.coordinators(), random);
      String bridge = all.stream().filter(each -> !each.equals(leader)).findFirst().orElseThrow();
      Set<Pair> pairs = Partition.bridge(bridge, all);
      return new Cut(
          bridge + " bridges two halves that cannot reach each other",
          pairs,
          from(leader, all, pairs),
          all,
          List.of(),
          List.of());
    }
  },

  /**
   * Arranges the coordinators in a ring in which each one reaches a different majority. With five
   * coordinators, each is connected to its two neighbours. With three, such a ring would cut no
   * link, so the ring is one-way instead. Each coordinator then receives only from the next one,
   * and none can be leader.
   */
  MAJORITY_RING(BlastRadius.COORDINATORS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      String leader = cluster.leader();
      List<String> all = shuffled(cluster.coordinators(), random);
      boolean real = all.size() > SMALLEST;
      Set<Pair> pairs = real ? Partition.ring(all) : Partition.majorityRing(all);
      return new Cut(
          (real
                  ? "each reaches only its neighbours in the ring "
                  : "each receives only from the next in ")
              + all,
          pairs,
          from(leader, all, pairs),
          real ? all : List.of(),
          real ? List.of() : all,
          List.of());
    }
  },

  /** Cuts either all links from the leader or all links to the leader. */
  ONE_WAY(BlastRadius.COORDINATORS) {
    @Override
    Cut drawn(Cluster cluster, Random random) {
      String leader = cluster.leader();
      List<String> all = Links.allProcesses(cluster);
      if (random.nextBoolean()) {
        return leaderLost(
            cluster, leader, leader + ", the leader, cannot send", Partition.mute(leader, all));
      }
      return leaderLost(
          cluster, leader, leader + ", the leader, cannot receive", Partition.deaf(leader, all));
    }
  };

  private static final int SMALLEST = 3;

  /**
   * The default minimum duration of a partition. It is long enough for several elections and
   * several heartbeats of the agents.
   */
  private static final int LEAST_MILLIS = 1_500;

  private static final int LONGER_THAN_PATIENCE_MILLIS = 11_000;

  private final BlastRadius blastRadius;

  PartitionShape(BlastRadius blastRadius) {
    this.blastRadius = blastRadius;
  }

  BlastRadius blastRadius() {
    return blastRadius;
  }

  /** Returns how long the partition must last after its effect has been observed. */
  int leastMillis() {
    return LEAST_MILLIS;
  }

  /** Picks the processes to separate for one injection. */
  abstract Cut drawn(Cluster cluster, Random random) throws InjectionFailed;

  private static Cut leaderLost(
      Cluster cluster, String leader, String description, Set<Pair> pairs) {
    List<String> others = others(cluster, leader);
    return new Cut(
        description, pairs, from(leader, others, pairs), others, List.of(leader), List.of());
  }

  /**
   * Returns the cut links that carry the leader's heartbeats to the coordinators in {@code those}.
   * If no such link is cut, returns the cut links in the opposite direction, which carry the
   * answers to the heartbeats.
   */
  private static Set<Pair> from(String leader, List<String> those, Set<Pair> cut) {
    Set<Pair> sent =
        cut.stream()
            .filter(pair -> pair.from().equals(leader) && those.contains(pair.to()))
            .collect(Collectors.toSet());
    if (!sent.isEmpty()) {
      return sent;
    }
    return cut.stream()
        .filter(pair -> pair.to().equals(leader) && those.contains(pair.from()))
        .collect(Collectors.toSet());
  }

  private static List<String> others(Cluster cluster, String but) {
    return cluster.coordinators().stream().filter(each -> !each.equals(but)).toList();
  }

  private static List<String> shuffled(List<String> from, Random random) {
    List<String> all = new ArrayList<>(from);
    Collections.sort(all);
    Collections.shuffle(all, random);
    return List.copyOf(all);
  }
}
