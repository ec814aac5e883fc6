package io.cairn.coordinator.app;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.OwnProbes;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.sickness.HealthBoard;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.sickness.Abdication;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.sickness.Judgement;
import io.cairn.process.FaultHandler;
import io.cairn.process.HostPort;
import io.cairn.process.health.Overload;
import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Repeated;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the {@link Abdication} of a sick leader. It asks the other coordinators only while
 * its own probes fail.
 *
 * <p>Any other thread of this process may be stuck, so the watch has its own, and waits for none of
 * them. For the same reason it learns from the others who leads and who votes. A replica that
 * cannot apply its log does not know that itself.
 */
final class SicknessWatch {
  private static final Logger LOG = LoggerFactory.getLogger(SicknessWatch.class);
  private static final long PERIOD_MILLIS = 500;
  private static final Duration ANSWER = Duration.ofMillis(1_500);

  private final Cluster cluster;
  private final OwnProbes probes;
  private final PeerClient peers;
  private final CoordinatorHistory history;
  private final FaultHandler faults;
  private final HealthBoard board;
  private final Abdication abdication;
  private final Overload overload = new Overload();
  private CompletableFuture<?> transfer = CompletableFuture.completedFuture(null);

  /** Where the agents are asked which coordinators they reach, and where their answers arrive. */
  record Agents(HealthBoard board, AgentLiveness liveness) {}

  SicknessWatch(
      Cluster cluster,
      OwnProbes probes,
      PeerClient peers,
      CoordinatorHistory history,
      FaultHandler faults,
      Agents agents) {
    this.board = agents.board();
    this.abdication = new Abdication(agents.liveness()::unreachedPercent);
    this.cluster = cluster;
    this.probes = probes;
    this.peers = peers;
    this.history = history;
    this.faults = faults;
  }

  /** Starts the watch. If it may not act, it still reads the probes, which keep time by that. */
  Repeated.Running start(boolean acts) {
    return new Repeated("examine this coordinator", () -> look(acts))
        .start("sickness-watch", PERIOD_MILLIS, PERIOD_MILLIS);
  }

  private void look(boolean acts) {
    Evidence.Member self = OwnProbes.evidence(cluster.members().selfId(), probes.results());
    overload.look(self.probes().values());
    board.seekSuccessor(
        acts && self.probes().values().stream().anyMatch(one -> one.troubleMillis() > 0));
    long patience =
        overload.stretched(Judgement.PATIENCE_MILLIS)
            + cluster.replica().lateness().extra().toMillis();
    boolean lasts =
        self.probes().values().stream().anyMatch(one -> one.failingMillis() >= patience);
    List<ReplicaInfo> followers = acts && lasts ? followers(self.id()) : List.of();
    abdication
        .next(
            self,
            followers.stream()
                .map(one -> OwnProbes.evidence(one.id(), one.observations().probes()))
                .toList(),
            followers.stream().mapToInt(one -> one.voters().size()).max().orElse(1),
            cluster.replica().state(),
            patience,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
        .ifPresent(this::take);
  }

  private List<ReplicaInfo> followers(String self) {
    List<CompletableFuture<Optional<ReplicaInfo>>> answers =
        cluster.members().members().stream()
            .filter(member -> !member.id().equals(self))
            .map(this::ask)
            .toList();
    return answers.stream()
        .flatMap(answer -> answer.join().stream())
        .filter(
            one ->
                one.leader().equals(self)
                    && one.voters().contains(one.raft())
                    && !one.rebuilding()
                    && one.observations().wrongStore() == null)
        .toList();
  }

  private CompletableFuture<Optional<ReplicaInfo>> ask(ClusterMember member) {
    return peers
        .get(member.admin(), "replica", ReplicaInfo.class, ANSWER)
        .orTimeout(ANSWER.toMillis(), TimeUnit.MILLISECONDS)
        .handle((status, failure) -> Optional.ofNullable(status));
  }

  private void take(Abdication.Step step) {
    String evidence = step.finding().evidence();
    if (step.halts()) {
      faults.halt("this leader can neither work nor hand over: " + evidence, null);
    } else if (transfer.isDone()) {
      LOG.warn("this leader is sick, and hands over to {}: {}", step.successor(), evidence);
      history.note(
          "sick-leader",
          Map.of(
              "symptom",
              step.finding().symptom().word(),
              "evidence",
              evidence,
              "successor",
              step.successor()));
      Optional<HostPort> to =
          cluster.members().members().stream()
              .filter(member -> member.id().equals(step.successor()))
              .map(ClusterMember::raft)
              .findFirst();
      cluster.replica().explainHandover("because it is sick: " + evidence);
      // The transfer needs a lock of jraft, whose holder may be waiting for the disk.
      transfer =
          CompletableFuture.completedFuture(to)
              .thenComposeAsync(
                  cluster.group()::transferLeadership,
                  task -> Daemons.of("sick-handover", task).start());
    }
  }
}
