package io.cairn.chaos.nemesis;

import java.util.Random;
import java.util.Set;

/**
 * Injects one kind of fault into a cluster. The term "nemesis" comes from Jepsen.
 *
 * <p>A nemesis is stateless. Each injection returns a {@link Fault}, which holds everything that is
 * needed to heal that fault. Only the main thread of a chaos run calls a nemesis.
 */
public interface Nemesis {
  /** Returns the name that the command line and the reports use, such as {@code kill-leader}. */
  String name();

  /** Returns what the fault may affect. This determines which invariants must still hold. */
  BlastRadius blastRadius();

  /** Returns the optional cluster features that the fault needs. */
  default Set<Need> needs() {
    return Set.of();
  }

  /**
   * Injects the fault once. Returns only after the fault's effect has been observed from outside.
   *
   * @param random the only source of randomness, so that a seed repeats the choices
   * @throws InjectionFailed if the fault did not take effect; nothing is left to heal in that case
   */
  Fault inject(Cluster cluster, Random random) throws Exception;
}
