package io.cairn.chaos.nemesis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Selects the processes that a fault hits. Each injection makes a new selection. */
enum Victims {
  LEADER(Blast.COORDINATORS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      return List.of(scene.leader());
    }
  },

  FOLLOWER(Blast.COORDINATORS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      List<String> followers = new ArrayList<>(scene.coordinators());
      followers.remove(scene.leader());
      return drawn(followers, 1, random);
    }
  },

  /** The leader and one follower. In a cluster of three, this leaves no quorum. */
  TWO_COORDINATORS(Blast.COORDINATORS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      String leader = scene.leader();
      List<String> followers = new ArrayList<>(scene.coordinators());
      followers.remove(leader);
      return List.of(leader, drawn(followers, 1, random).get(0));
    }
  },

  /**
   * As many followers as can fail without losing the quorum: one of three coordinators, or two of
   * five.
   */
  MINORITY(Blast.COORDINATORS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      List<String> followers = new ArrayList<>(scene.coordinators());
      int count = (followers.size() - 1) / 2;
      followers.remove(scene.leader());
      return drawn(followers, count, random);
    }
  },

  ALL_COORDINATORS(Blast.COORDINATORS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      return List.copyOf(scene.coordinators());
    }
  },

  /** One agent. If an agent is held at a gate, it is preferred half of the time. */
  AGENT(Blast.AGENTS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      if (random.nextBoolean() && scene.held().isPresent()) {
        return List.of(scene.held().get());
      }
      return drawn(scene.agents(), 1, random);
    }
  },

  ALL_AGENTS(Blast.AGENTS) {
    @Override
    List<String> choose(Scene scene, Random random) {
      return List.copyOf(scene.agents());
    }
  },

  DATANODE(Blast.STORE) {
    @Override
    List<String> choose(Scene scene, Random random) throws NotHit {
      return store(scene, Scene.DATANODE);
    }
  },

  NAMENODE(Blast.STORE) {
    @Override
    List<String> choose(Scene scene, Random random) throws NotHit {
      return store(scene, Scene.NAMENODE);
    }
  };

  private final Blast blast;

  Victims(Blast blast) {
    this.blast = blast;
  }

  Blast blast() {
    return blast;
  }

  /** Returns whether a quorum and all agents remain when the chosen processes fail. */
  boolean spares(Scene scene, List<String> chosen) {
    return blast == Blast.COORDINATORS && 2 * chosen.size() < scene.coordinators().size();
  }

  abstract List<String> choose(Scene scene, Random random) throws NotHit;

  /** Picks the leader or a follower, with equal probability. */
  static String anyCoordinator(Scene scene, Random random) throws NotHit {
    return (random.nextBoolean() ? LEADER : FOLLOWER).choose(scene, random).get(0);
  }

  private static List<String> drawn(List<String> from, int count, Random random) {
    List<String> shuffled = new ArrayList<>(from);
    Collections.sort(shuffled);
    Collections.shuffle(shuffled, random);
    return List.copyOf(shuffled.subList(0, count));
  }

  private static List<String> store(Scene scene, String server) throws NotHit {
    if (!scene.stores().contains(server)) {
      throw new NotHit("the store is a directory and has no " + server + "; use --store hdfs");
    }
    return List.of(server);
  }
}
