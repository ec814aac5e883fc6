package io.cairn.chaos.faults.net;

import io.cairn.chaos.faults.net.FaultNetwork.Pair;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Computes network partitions. Each method returns the directed pairs of processes whose links must
 * be cut. This class has no side effects.
 */
public final class Partition {
  private Partition() {}

  /** Separates one process from all others, in both directions. */
  public static Set<Pair> isolate(String alone, List<String> all) {
    return cut(all, (from, to) -> from.equals(alone) || to.equals(alone));
  }

  /** Separates the first half of the list from the second half. */
  public static Set<Pair> halves(List<String> all) {
    return apart(all.subList(0, all.size() / 2), all);
  }

  /** Separates the processes in {@code side} from all others. */
  public static Set<Pair> apart(List<String> side, List<String> all) {
    return cut(all, (from, to) -> side.contains(from) != side.contains(to));
  }

  /**
   * Splits all processes except {@code bridge} into two halves, and separates the halves. The
   * bridge stays connected to both.
   */
  public static Set<Pair> bridge(String bridge, List<String> all) {
    List<String> others = all.stream().filter(name -> !name.equals(bridge)).toList();
    return halves(others);
  }

  /**
   * Arranges the processes in a one-way ring. Of n processes, each receives only from the n/2
   * processes (rounded down) that follow it in the ring. Together with the receiver, these form a
   * majority, which is different for each receiver. If n is odd, no two processes can exchange
   * messages in both directions, so they cannot agree on anything.
   */
  public static Set<Pair> majorityRing(List<String> all) {
    int others = all.size() / 2;
    return cut(
        all,
        (from, to) -> {
          int steps = Math.floorMod(all.indexOf(from) - all.indexOf(to), all.size());
          return steps > others;
        });
  }

  /** Arranges the processes in a ring in which each one is connected only to its two neighbours. */
  public static Set<Pair> ring(List<String> all) {
    return cut(
        all,
        (from, to) -> {
          int steps = Math.floorMod(all.indexOf(from) - all.indexOf(to), all.size());
          return steps != 1 && steps != all.size() - 1;
        });
  }

  /** Cuts all links from one process. The process still receives everything. */
  public static Set<Pair> mute(String mute, List<String> all) {
    return cut(all, (from, to) -> from.equals(mute));
  }

  /** Cuts all links to one process. Its own messages still arrive. */
  public static Set<Pair> deaf(String deaf, List<String> all) {
    return cut(all, (from, to) -> to.equals(deaf));
  }

  /** Cuts all links between these processes, in both directions. */
  public static Set<Pair> between(List<String> all) {
    return cut(all, (from, to) -> true);
  }

  private static Set<Pair> cut(List<String> all, BiPredicate<String, String> lost) {
    Set<Pair> pairs = new HashSet<>();
    for (String from : all) {
      for (String to : all) {
        if (!from.equals(to) && lost.test(from, to)) {
          pairs.add(new Pair(from, to));
        }
      }
    }
    return pairs;
  }
}
