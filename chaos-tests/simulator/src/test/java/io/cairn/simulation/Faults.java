package io.cairn.simulation;

import io.cairn.coordinator.session.Backpressure;
import io.cairn.process.failpoint.Failpoint;
import java.util.EnumSet;
import java.util.Set;

/** What goes wrong in a run, and how often; all of it is drawn from the seed. */
final class Faults {
  /** Failpoints of coordinators; the others are the agents'. */
  private static final Set<Failpoint> COORDINATORS =
      EnumSet.of(
          Failpoint.BEFORE_PROPOSE,
          Failpoint.BEFORE_CONFIRM,
          Failpoint.BEFORE_PENDING,
          Failpoint.BETWEEN_PENDING_AND_COMMIT,
          Failpoint.AFTER_COMPLETED_BEFORE_RENAME,
          Failpoint.DURING_DELETION,
          Failpoint.DURING_REPLICA_SNAPSHOT);

  /** So little that a few reports on their way fill it: a report has 100 to 400 bytes here. */
  private static final Backpressure.Limits SMALL = new Backpressure.Limits(3, 700, 1_200);

  private final World world;

  /** Only coordinators and what is between them and agents fail. */
  final boolean coordinatorsOnly;

  private final double storeFailure;
  private final double storeCrash;
  private final double slowStore;
  private final double agentTrouble;
  private final double failpointCrash;
  private final Backpressure.Limits backpressure;
  private boolean over;

  /** Draws the faults of a run. A {@link Drill} has none that are {@code random}. */
  Faults(World world, boolean random) {
    this.world = world;
    this.coordinatorsOnly = random && world.chance(0.5);
    this.storeFailure = !random || world.chance(0.5) ? 0 : world.delay(0, 60) / 1000.0;
    this.storeCrash = !random || world.chance(0.4) ? 0 : world.delay(0, 40) / 1000.0;
    this.slowStore = !random || world.chance(0.5) ? 0 : 0.1;
    this.failpointCrash = !random || world.chance(0.5) ? 0 : world.delay(1, 30) / 1000.0;
    this.backpressure = world.chance(0.6) ? Backpressure.Limits.DEFAULT : SMALL;
    this.agentTrouble = !random || coordinatorsOnly || world.chance(0.3) ? 0 : 1;
  }

  /** From now on nothing fails any more. */
  void end() {
    over = true;
  }

  /** What a leader takes in before it pushes back. */
  Backpressure.Limits backpressure() {
    return backpressure;
  }

  boolean isOver() {
    return over;
  }

  double storeFailure() {
    return over ? 0 : storeFailure;
  }

  double storeCrash() {
    return over ? 0 : storeCrash;
  }

  /** A process is at a failpoint: whether it dies there. */
  boolean diesAt(Failpoint at) {
    boolean coordinator = COORDINATORS.contains(at);
    boolean often = at == Failpoint.BEFORE_PROPOSE || at == Failpoint.BEFORE_CONFIRM;
    return !over
        && failpointCrash > 0
        && (coordinator || agentTrouble > 0)
        && world.chance(often ? failpointCrash / 20 : failpointCrash);
  }

  double decline() {
    return over ? 0 : 0.01 * agentTrouble;
  }

  double agentStoreFailure() {
    return over || agentTrouble == 0 ? 0 : storeFailure / 3;
  }

  double agentStoreCrash() {
    return over ? 0 : 0.003 * agentTrouble;
  }

  /** The leader's work on the store may hang. */
  long storeDelay() {
    if (!over && world.chance(slowStore)) {
      world.count("fault: the store hangs for a leader");
      return world.delay(200 * World.MILLI, (coordinatorsOnly ? 2_000 : 6_000) * World.MILLI);
    }
    return world.delay(500, 25 * World.MILLI);
  }

  long uploadDelay() {
    if (!over && agentTrouble > 0 && world.chance(0.02)) {
      world.count("fault: an upload hangs");
      return world.delay(200 * World.MILLI, 8_000 * World.MILLI);
    }
    return world.delay(500, 40 * World.MILLI);
  }

  boolean hasAgentTrouble() {
    return agentTrouble > 0;
  }
}
