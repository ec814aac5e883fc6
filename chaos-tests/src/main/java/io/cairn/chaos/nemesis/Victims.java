package io.cairn.chaos.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Selects the processes that a fault hits. Each injection makes a new selection. */
enum Victims {
  LEADER(BlastRadius.COORDINATORS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      return List.of(cluster.leader());
    }
  },

  FOLLOWER(BlastRadius.COORDINATORS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      List<String> followers = new ArrayList<>(cluster.coordinators());
      followers.remove(cluster.leader());
      return drawn(followers, 1, random);
    }
  },

  /** The leader and one follower. In a cluster of three, this leaves no quorum. */
  TWO_COORDINATORS(BlastRadius.COORDINATORS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      String leader = cluster.leader();
      List<String> followers = new ArrayList<>(cluster.coordinators());
      followers.remove(leader);
      return List.of(leader, drawn(followers, 1, random).get(0));
    }
  },

  /**
   * As many followers as can fail without losing the quorum: one of three coordinators, or two of
   * five.
   */
  MINORITY(BlastRadius.COORDINATORS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      List<String> followers = new ArrayList<>(cluster.coordinators());
      int count = (followers.size() - 1) / 2;
      followers.remove(cluster.leader());
      return drawn(followers, count, random);
    }
  },

  ALL_COORDINATORS(BlastRadius.COORDINATORS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      return List.copyOf(cluster.coordinators());
    }
  },

  /**
   * One agent. If the harness is making an agent wait at a failpoint, that agent is chosen half of
   * the time. Otherwise the choice is random.
   */
  AGENT(BlastRadius.AGENTS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      if (random.nextBoolean() && cluster.held().isPresent()) {
        return List.of(cluster.held().get());
      }
      return drawn(cluster.agents(), 1, random);
    }
  },

  ALL_AGENTS(BlastRadius.AGENTS) {
    @Override
    List<String> choose(Cluster cluster, Random random) {
      return List.copyOf(cluster.agents());
    }
  },

  DATANODE(BlastRadius.STORE) {
    @Override
    List<String> choose(Cluster cluster, Random random) throws InjectionFailed {
      return store(cluster, Cluster.DATANODE);
    }
  },

  NAMENODE(BlastRadius.STORE) {
    @Override
    List<String> choose(Cluster cluster, Random random) throws InjectionFailed {
      return store(cluster, Cluster.NAMENODE);
    }
  };

  private final BlastRadius blastRadius;

  Victims(BlastRadius blastRadius) {
    this.blastRadius = blastRadius;
  }

  BlastRadius blastRadius() {
    return blastRadius;
  }

  /** Returns whether a quorum and all agents remain when the chosen processes fail. */
  boolean keepsClusterAvailable(Cluster cluster, List<String> chosen) {
    return blastRadius == BlastRadius.COORDINATORS
        && 2 * chosen.size() < cluster.coordinators().size();
  }

  abstract List<String> choose(Cluster cluster, Random random) throws InjectionFailed;

  /** Picks the leader or a follower, with equal probability. */
  static String anyCoordinator(Cluster cluster, Random random) throws InjectionFailed {
    return (random.nextBoolean() ? LEADER : FOLLOWER).choose(cluster, random).get(0);
  }

  private static List<String> drawn(List<String> from, int count, Random random) {
    List<String> shuffled = new ArrayList<>(from);
    Collections.sort(shuffled);
    Collections.shuffle(shuffled, random);
    return List.copyOf(shuffled.subList(0, count));
  }

  private static List<String> store(Cluster cluster, String server) throws InjectionFailed {
    if (cluster.stores().isEmpty()) {
      throw new InjectionFailed(
          "the store is a directory and has no " + server + "; use --store hdfs");
    }
    return cluster.stores().stream().filter(name -> name.startsWith(server)).limit(1).toList();
  }
}
