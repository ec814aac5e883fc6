package io.cairn.simulation;

import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;

/**
 * Upgrades the job of a healthy cluster, and kills the leader or an agent at one step. A single
 * death must not change the outcome: a good version is DONE, and a bad one is ROLLED_BACK.
 */
final class UpgradeDrill {
  /** One in so many seeds of the upgrades is a drill. */
  static final int EVERY = 3;

  private static final long STEP_WITHIN = 30_000 * World.MILLI;

  private final Simulation simulation;
  private final Cluster cluster;
  private final World world;
  private final People people;
  private final JobId id;

  UpgradeDrill(Simulation simulation, Cluster cluster, JobId id) {
    this.simulation = simulation;
    this.cluster = cluster;
    this.world = cluster.world();
    this.people = new People(cluster);
    this.id = id;
  }

  void run() {
    UpgradeStep step =
        List.of(UpgradeStep.values()).get(world.random.nextInt(UpgradeStep.values().length));
    Version version = versionThatReaches(step);
    Event request = new Upgrades(cluster, people).request(job(), version);
    for (long end = world.micros() + STEP_WITHIN; job().versions().upgrade() == null; ) {
      Violation.unless(world.micros() < end, "the request for an upgrade is never accepted");
      people.propose(request);
      simulation.advanceWhile(() -> job().versions().upgrade() == null, 500 * World.MILLI);
    }
    simulation.advanceWhile(
        () -> UpgradeStep.of(job()) != step && UpgradeStep.of(job()) != null, STEP_WITHIN);
    if (world.chance(0.5)) {
      simulation.advanceWhile(
          () -> UpgradeStep.of(job()) == step, world.delay(0, 30 * World.MILLI));
    }
    kill();
    simulation.until(() -> job().versions().inProgress() == null ? "" : "the upgrade ends");
    Upgrade upgrade = job().versions().upgrade();
    Violation.unless(
        version != Version.GOOD || upgrade.status() == UpgradeStatus.DONE,
        "one death at %s has failed a good upgrade: %s",
        step,
        upgrade.reason());
  }

  private Version versionThatReaches(UpgradeStep step) {
    Version version = Upgrades.any(world);
    while (step == UpgradeStep.ROLLBACK && !version.isBad()) {
      version = Upgrades.any(world);
    }
    return step == UpgradeStep.ROLLBACK || world.chance(0.4) ? version : Version.GOOD;
  }

  private void kill() {
    List<AgentId> agents = UpgradeStep.agentsOf(job());
    if (world.chance(0.5) && cluster.leader() != null) {
      cluster.leader().crash("in a drill");
    } else {
      cluster.agent(agents.get(world.random.nextInt(agents.size()))).crash("in a drill");
    }
  }

  private JobState job() {
    return cluster.ledger().state().existing(id);
  }
}
