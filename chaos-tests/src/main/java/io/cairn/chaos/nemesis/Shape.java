package io.cairn.chaos.nemesis;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import io.cairn.chaos.faults.net.Partition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Ways to cut the network between coordinators and agents; drawn anew at each blow. */
enum Shape {
  /** Neither another coordinator nor an agent reaches the leader, nor it them. */
  ISOLATE_LEADER(Blast.COORDINATORS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      String leader = scene.leader();
      Set<Pair> pairs = Partition.isolate(leader, Links.everybody(scene));
      return leaderLost(scene, leader, leader + ", which led, alone", pairs);
    }
  },

  /** The same of a follower. */
  ISOLATE_FOLLOWER(Blast.COORDINATORS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      String leader = scene.leader();
      String alone = shuffled(others(scene, leader), random).get(0);
      Set<Pair> pairs = Partition.isolate(alone, Links.everybody(scene));
      return new Cut(
          alone + ", a follower, alone",
          pairs,
          Set.of(new Pair(leader, alone)),
          others(scene, alone),
          List.of(alone),
          List.of());
    }
  },

  /** The same of an agent: it is lost with its tasks. */
  ISOLATE_AGENT(Blast.AGENTS) {
    @Override
    Cut drawn(Scene scene, Random random) throws NotHit {
      String alone = Victims.AGENT.choose(scene, random).get(0);
      Set<Pair> pairs = Partition.isolate(alone, Links.everybody(scene));
      Set<Pair> busy = Set.of(new Pair(alone, scene.leader()));
      return new Cut(
          alone + " alone", pairs, busy, scene.coordinators(), List.of(), List.of(alone));
    }
  },

  /**
   * No agent reaches another, each reaches the coordinators: the connections for data break when
   * they have been silent for ten seconds, and with them the attempts.
   */
  CUT_AGENTS(Blast.AGENTS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      Set<Pair> pairs = Partition.between(scene.agents());
      return new Cut(
          scene.agents() + " apart", pairs, Set.of(), scene.coordinators(), List.of(), List.of());
    }

    @Override
    int leastMillis() {
      return LONGER_THAN_PATIENCE_MILLIS;
    }
  },

  /** The leader with less than half of the coordinators and of the agents, and all the others. */
  HALVES(Blast.AGENTS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      String leader = scene.leader();
      List<String> minority = new ArrayList<>(List.of(leader));
      List<String> followers = shuffled(others(scene, leader), random);
      minority.addAll(followers.subList(0, (scene.coordinators().size() - 1) / 2 - 1));
      List<String> serving = new ArrayList<>(scene.coordinators());
      serving.removeAll(minority);
      List<String> agents = shuffled(scene.agents(), random);
      List<String> lost = agents.subList(0, agents.size() / 2);
      List<String> side = new ArrayList<>(minority);
      side.addAll(lost);
      Set<Pair> pairs = Partition.apart(side, Links.everybody(scene));
      return new Cut(
          side + " and the others apart",
          pairs,
          from(leader, serving, pairs),
          serving,
          minority,
          lost);
    }
  },

  /** Two halves of the coordinators, and a follower between them that reaches both. */
  BRIDGE(Blast.COORDINATORS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      String leader = scene.leader();
      List<String> all = shuffled(scene.coordinators(), random);
      String bridge = all.stream().filter(each -> !each.equals(leader)).findFirst().orElseThrow();
      Set<Pair> pairs = Partition.bridge(bridge, all);
      return new Cut(
          bridge + " between halves that do not reach each other",
          pairs,
          from(leader, all, pairs),
          all,
          List.of(),
          List.of());
    }
  },

  /**
   * A ring in which each coordinator reaches a majority, and no two the same one. Three are a ring
   * whole; of them each hears the next only, so that none can lead.
   */
  MAJORITY_RING(Blast.COORDINATORS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      String leader = scene.leader();
      List<String> all = shuffled(scene.coordinators(), random);
      boolean real = all.size() > SMALLEST;
      Set<Pair> pairs = real ? Partition.ring(all) : Partition.majorityRing(all);
      return new Cut(
          (real ? "each reaches its neighbours only in the ring " : "each hears the next only in ")
              + all,
          pairs,
          from(leader, all, pairs),
          real ? all : List.of(),
          real ? List.of() : all,
          List.of());
    }
  },

  /** What the leader says reaches nobody, or it hears nobody. */
  ONE_WAY(Blast.COORDINATORS) {
    @Override
    Cut drawn(Scene scene, Random random) {
      String leader = scene.leader();
      List<String> all = Links.everybody(scene);
      if (random.nextBoolean()) {
        return leaderLost(
            scene, leader, leader + ", which led, is not heard", Partition.mute(leader, all));
      }
      return leaderLost(
          scene, leader, leader + ", which led, hears nobody", Partition.deaf(leader, all));
    }
  };

  private static final int SMALLEST = 3;

  /** Some elections, and some heartbeats of agents. */
  private static final int LEAST_MILLIS = 1_500;

  private static final int LONGER_THAN_PATIENCE_MILLIS = 11_000;

  private final Blast blast;

  Shape(Blast blast) {
    this.blast = blast;
  }

  Blast blast() {
    return blast;
  }

  /** How long it lasts at least, once its effect was seen. */
  int leastMillis() {
    return LEAST_MILLIS;
  }

  /** Whom it cuts off from whom this time. */
  abstract Cut drawn(Scene scene, Random random) throws NotHit;

  private static Cut leaderLost(Scene scene, String leader, String words, Set<Pair> pairs) {
    List<String> others = others(scene, leader);
    return new Cut(words, pairs, from(leader, others, pairs), others, List.of(leader), List.of());
  }

  /** Between the leader and these: its heartbeats, or if they are not cut, their answers. */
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

  private static List<String> others(Scene scene, String but) {
    return scene.coordinators().stream().filter(each -> !each.equals(but)).toList();
  }

  private static List<String> shuffled(List<String> from, Random random) {
    List<String> all = new ArrayList<>(from);
    Collections.sort(all);
    Collections.shuffle(all, random);
    return List.copyOf(all);
  }
}
