package io.cairn.simulation;

import java.util.TreeMap;
import java.util.function.LongFunction;

/** The kinds of random runs in which {@link PlantedBugs} looks for a bug. */
public enum Walk {
  CLUSTER(2_000, seed -> cluster(seed, Often.NOTHING)),
  CLUSTER_WITH_TRANSFERS(2_000, seed -> cluster(seed, Often.TRANSFERS)),
  CLUSTER_WITH_SAVEPOINTS(2_000, seed -> cluster(seed, Often.SAVEPOINTS)),
  CLUSTER_WITH_FAILURES_IN_CHECKPOINTS(2_000, seed -> cluster(seed, Often.MOMENTS)),
  CLUSTER_WITH_DOUBLE_FAILURES(2_000, seed -> cluster(seed, Often.DOUBLE_FAILURES)),
  CLUSTER_WITH_BACKPRESSURE(2_000, seed -> cluster(seed, Often.BACKPRESSURE)),
  COMMANDS(2_000, seed -> cluster(seed, Often.COMMANDS)),
  POOLS(500, seed -> cluster(seed, Often.POOLS)),
  DRILLS(200, seed -> cluster(seed, Often.DRILLS)),
  UPGRADES(1_000, seed -> cluster(seed, Often.UPGRADES)),
  ROLLBACKS(1_000, seed -> cluster(seed, Often.ROLLBACKS)),
  GRAY(300, seed -> cluster(seed, Often.GRAY)),
  HEALING(100, seed -> cluster(seed, Often.HEALING)),
  RESTORED_LOGS(300, seed -> cluster(seed, Often.RESTORED_LOGS)),
  APPENDS(500, seed -> cluster(seed, Often.APPENDS)),
  MIRRORS(100, seed -> MirrorWalk.firstFailure(seed, 1, new TreeMap<>())),
  WINDOWS(100, seed -> WindowWalk.firstFailure(seed, 1)),
  OUTAGES(100, seed -> OutageWalk.firstFailure(seed, 1)),
  JOINS(100, seed -> JoinWalk.firstFailure(seed, 1)),
  BARE(100, seed -> BareWalk.firstFailure(seed, 1));

  /** A planted bug must be found by one of this many seeds. */
  final int seeds;

  @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
  private final LongFunction<String> run;

  Walk(int seeds, LongFunction<String> run) {
    this.seeds = seeds;
    this.run = run;
  }

  /**
   * Runs one seed, for a caller with another class loader.
   *
   * @param walk the name of a constant
   * @return what the first check that failed says; null if all held
   */
  public static String failure(String walk, long seed) {
    return valueOf(walk).run.apply(seed);
  }

  /** Returns whether a bug may be planted in the job API or in the storage module. */
  boolean usesRealState() {
    return this == MIRRORS || this == WINDOWS || this == OUTAGES || this == JOINS || this == BARE;
  }

  private static String cluster(long seed, Often often) {
    return Simulation.run(seed, false, often).violation();
  }
}
