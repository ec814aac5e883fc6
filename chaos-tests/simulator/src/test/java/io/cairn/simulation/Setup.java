package io.cairn.simulation;

import io.cairn.coordinator.leader.PreparedMove;
import io.cairn.coordinator.state.model.ClusterLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How the cluster of one run is configured. All of it is drawn from the seed.
 *
 * @param drill the drill that replaces the random faults, or null if the run has none
 * @param zones the zone of each agent, in the order of their ids; empty for one that names none
 * @param firewalled the agent whose data port refuses all coordinators, or "" if there is none
 * @param shortestLeaseMillis the length to which the lease may shrink
 * @param stateBytes the size that the snapshots of counters claim, or 0 for their true size
 * @param copyBytesPerSecond the limit for each agent's copying, or 0 for no limit
 * @param newestFormat whether the cluster has the newest format level from the start. Only then do
 *     jobs begin with standby copies
 * @param slots the slots of each agent, in the order of their ids
 * @param limits the limits that the cluster gets as soon as its format level allows
 */
record Setup(
    Drill.Plan drill,
    List<String> zones,
    String firewalled,
    long shortestLeaseMillis,
    long stateBytes,
    long copyBytesPerSecond,
    boolean newestFormat,
    List<Integer> slots,
    ClusterLimits limits) {
  static final long SHORT_LEASE_MILLIS = 1_200;

  /** A snapshot of this size is copied by standbys, but is too small to prepare a move for. */
  private static final long SMALL_BYTES = 100_000;

  /** So many slots are enough for all jobs of a run. */
  static final int PLENTY = 100;

  static Setup draw(World world, Faults faults, Drill.Plan drill, Often often) {
    int agents = (drill == null ? 2 : 3) + world.random.nextInt(2);
    int named = world.chance(0.4) ? 0 : 1 + world.random.nextInt(3);
    List<String> zones = new ArrayList<>();
    for (int agent = 0; agent < agents; agent++) {
      zones.add(named == 0 ? "" : "zone" + world.random.nextInt(named));
    }
    // The short lease may give up an agent whose link fails, so it needs a run that allows that.
    boolean shortLease =
        drill == null
            ? !faults.coordinatorsOnly && world.chance(0.1)
            : drill.kind() == Drill.Kind.SILENCE;
    long bytes = stateBytes(world, drill != null);
    boolean scarce = drill == null && (often == Often.COMMANDS || world.chance(0.4));
    return new Setup(
        drill,
        zones,
        world.chance(0.2) ? "a" + (1 + world.random.nextInt(agents)) : "",
        shortLease ? SHORT_LEASE_MILLIS : SimCoordinator.LEASE_MILLIS,
        bytes,
        drill == null && world.chance(0.2) ? 20 * bytes : 0,
        drill != null || scarce || world.chance(0.2),
        IntStream.range(0, agents).mapToObj(agent -> slots(world, agent, scarce)).toList(),
        drill == null ? smallLimits(world) : ClusterLimits.USUAL);
  }

  /** A job takes two to five slots. The third agent is often full even if the others are not. */
  private static int slots(World world, int agent, boolean scarce) {
    return scarce ? 2 + world.random.nextInt(4) : agent == 2 ? 3 : PLENTY;
  }

  private static ClusterLimits smallLimits(World world) {
    return new ClusterLimits(
        3 + world.random.nextInt(3),
        1 + world.random.nextInt(2),
        1 + world.random.nextInt(4),
        4 + world.random.nextInt(40));
  }

  boolean isGray() {
    return drill != null && drill.kind() == Drill.Kind.GRAY;
  }

  boolean hasScarceSlots() {
    return !slots.contains(PLENTY);
  }

  private static long stateBytes(World world, boolean large) {
    if (!large && world.chance(0.6)) {
      return world.chance(0.75) ? 0 : SMALL_BYTES;
    }
    return world.chance(0.7) ? PreparedMove.LARGE_BYTES : PreparedMove.WORTH_WAITING_BYTES;
  }
}
