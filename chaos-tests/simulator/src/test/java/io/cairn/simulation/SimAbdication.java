package io.cairn.simulation;

import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.sickness.HealthBoard;
import io.cairn.coordinator.sickness.Abdication;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.sickness.Judgement;
import io.cairn.simulation.Ailments.Ailment;
import java.util.List;
import java.util.Optional;

/** Lets a simulated coordinator take the steps of the shipped {@link Abdication}. */
final class SimAbdication {
  private final SimCoordinator self;
  private final Cluster cluster;
  private final World world;
  private final SimProbes probes;
  private final Abdication abdication;
  private final HealthBoard board;

  SimAbdication(SimCoordinator self, Cluster cluster, HealthBoard board, AgentLiveness liveness) {
    this.board = board;
    this.abdication = new Abdication(liveness::unreachedPercent);
    this.self = self;
    this.cluster = cluster;
    this.world = cluster.world();
    this.probes = new SimProbes(self.id, cluster, self.life());
    if (cluster.setup().isGray() && cluster.selfHealing) {
      world.after(1, self.life(), this::look);
    }
  }

  private void look() {
    world.after(500 * World.MILLI, self.life(), this::look);
    board.seekSuccessor(
        probes.evidence().probes().values().stream().anyMatch(one -> one.troubleMillis() > 0));
    List<Evidence.Member> followers =
        cluster.coordinators().stream()
            .filter(
                other ->
                    !other.id.equals(self.id)
                        && other.isAlive()
                        && other.replica().leadership().leaderId().equals(Optional.of(self.id)))
            .map(other -> other.abdication.probes.evidence())
            .toList();
    abdication
        .next(
            probes.evidence(),
            followers,
            cluster.coordinators().size(),
            self.replica().state(),
            Judgement.PATIENCE_MILLIS,
            world.micros() / World.MILLI)
        .ifPresent(this::take);
  }

  /** A thread that waits for a hanging disk may hold the lock that a transfer needs. */
  private void take(Abdication.Step step) {
    Ailments ailments = cluster.ailments();
    ailments.abdicated.add(self.id);
    boolean locked =
        ailments.has(self.id, Ailment.STUCK_THREAD) && ailments.has(self.id, Ailment.HANGING_DISK);
    if (step.halts()) {
      Violation.unless(locked, "%s halts although it could hand over", self.id);
      world.count(GrayDrill.HALT);
      ailments.heal(self.id);
      self.crash("because it cannot hand over");
    } else if (!locked) {
      cluster.network().to(self.id, step.successor(), RaftNode::stand);
    }
  }
}
