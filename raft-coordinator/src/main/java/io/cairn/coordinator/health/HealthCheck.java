package io.cairn.coordinator.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.health.ReplicaComparison.Answer;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.replication.SharedRounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A round of consensus, then every replica is asked for the state's hash at the index that it led
 * to. Ends within {@link Limits#judgement}, whoever hangs, and at once where no majority can
 * answer. Those who ask before it begins share it.
 */
public final class HealthCheck {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** For a replica that is well: it applies within milliseconds. */
  private static final Duration ANSWER = Duration.ofMillis(1_300);

  private static final Duration SHORTEST = Duration.ofMillis(150);

  /** A round of consensus takes less, unless an election goes on or somebody is dead. */
  private static final long CALM_MILLIS = 500;

  /** It costs all members, and many may look at once. */
  private static final SharedRounds.Pace PACE = new SharedRounds.Pace(Duration.ofMillis(250), 4);

  private final Cluster cluster;
  private final ReplicaRoute self;
  private final PeerClient peers;
  private final Executor readers;
  private final SharedRounds<HealthAnswers> linearizable;
  private final SharedRounds<HealthAnswers> stale;
  private final LogClock clock;
  private final LastDiskTroubles disks = new LastDiskTroubles();

  public HealthCheck(Cluster cluster, ReplicaRoute self, PeerClient peers, Executor readers) {
    this.cluster = cluster;
    this.self = self;
    this.peers = peers;
    this.readers = readers;
    this.clock = new LogClock(System::nanoTime);
    this.linearizable = rounds(true);
    this.stale = rounds(false);
  }

  /** Begins them on the clock's thread, which that does not keep from its work. */
  private SharedRounds<HealthAnswers> rounds(boolean confirmed) {
    return new SharedRounds<>(
        PACE,
        deadline -> judge(confirmed, deadline),
        millis -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run),
        System::nanoTime);
  }

  /** 200 when a quorum decides; {@code status} says whether all is well. */
  public CompletableFuture<Reply> health(Call call) {
    return judged(call).thenApplyAsync(HealthAnswers::health, readers);
  }

  /** Every member with what is known of it. */
  public CompletableFuture<Reply> members(Call call) {
    return judged(call).thenApplyAsync(HealthAnswers::members, readers);
  }

  private CompletableFuture<HealthAnswers> judged(Call call) {
    return judged(call.wantsStale());
  }

  /**
   * What a round finds out.
   *
   * @param alone without a majority's consent: what this replica knows by itself
   */
  CompletableFuture<HealthAnswers> judged(boolean alone) {
    SharedRounds<HealthAnswers> rounds = alone ? stale : linearizable;
    return rounds.join(System.nanoTime() + Limits.judgement(cluster.replica()).toNanos());
  }

  private CompletableFuture<HealthAnswers> judge(boolean confirmed, long deadline) {
    CompletableFuture<ClusterState> read =
        confirmed ? confirm() : CompletableFuture.completedFuture(cluster.replica().state());
    long left = deadline - System.nanoTime();
    return read.orTimeout(left, TimeUnit.NANOSECONDS)
        .thenComposeAsync(
            state -> {
              ReplicaStatus here = cluster.group().status();
              return askAll(here, bounded(Duration.ofNanos(deadline - System.nanoTime())))
                  .thenApply(
                      answers -> {
                        disks.heard(answers);
                        return new HealthAnswers(cluster, here, answers, confirmed, clock, disks);
                      });
            },
            readers);
  }

  /**
   * Fails as soon as it is sure that there is no majority: on a busy machine a replica waits long
   * for a leader, but no process that is gone will be one.
   */
  private CompletableFuture<ClusterState> confirm() {
    CompletableFuture<ClusterState> read = cluster.replica().readLinearizable().copy();
    CompletableFuture.delayedExecutor(CALM_MILLIS, TimeUnit.MILLISECONDS, readers)
        .execute(
            () -> {
              if (!read.isDone()) {
                var unused =
                    askAll(cluster.group().status(), ANSWER)
                        .thenAccept(answers -> requireMajority(answers, read));
              }
            });
    return read;
  }

  private void requireMajority(List<Answer> answers, CompletableFuture<ClusterState> read) {
    long gone =
        answers.stream().filter(each -> each.failure().startsWith(Failures.REFUSED)).count();
    if (gone > (answers.size() - 1) / 2) {
      read.completeExceptionally(
          new NotLeaderException(
              "no majority: " + gone + " of " + answers.size() + " coordinators do not run"));
    }
  }

  private static Duration bounded(Duration left) {
    Duration most = left.compareTo(ANSWER) < 0 ? left : ANSWER;
    return most.compareTo(SHORTEST) < 0 ? SHORTEST : most;
  }

  private CompletableFuture<List<Answer>> askAll(ReplicaStatus status, Duration timeout) {
    long wait = Math.max(1, timeout.toMillis() - SHORTEST.toMillis());
    String path =
        status.appliedIndex() == 0
            ? "replica"
            : "replica?index=" + status.appliedIndex() + "&waitMillis=" + wait;
    List<CompletableFuture<Answer>> asked = new ArrayList<>();
    for (ClusterMember member : cluster.members().members()) {
      if (member.id().equals(cluster.members().selfId())) {
        asked.add(CompletableFuture.completedFuture(itself(member, status)));
        continue;
      }
      asked.add(
          peers
              .get(member.admin(), path, timeout)
              // Also when a name is looked up for long, which the request's own limit is not for.
              .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
              .handle((view, failure) -> answer(member, view, failure)));
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
  }

  private Answer itself(ClusterMember member, ReplicaStatus status) {
    JsonNode view = JSON.valueToTree(self.view(status, status.appliedIndex()));
    return new Answer(member, view, "");
  }

  private static Answer answer(
      ClusterMember member, @Nullable JsonNode status, @Nullable Throwable failure) {
    if (failure == null && status != null) {
      long now = System.currentTimeMillis();
      long theirs = status.path("wallMillis").asLong(now); // an older release does not say it
      return new Answer(member, status, "", theirs - now);
    }
    String why =
        (failure == null ? "no answer" : Failures.inShort(failure)) + " at " + member.admin();
    return new Answer(member, null, why);
  }
}
