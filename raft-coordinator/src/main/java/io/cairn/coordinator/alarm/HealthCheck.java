package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.cluster.Cluster;
import io.cairn.coordinator.cluster.PeerClient;
import io.cairn.coordinator.http.Audience;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.ReplicaStatus;
import io.cairn.coordinator.replication.SharedRounds;
import io.cairn.coordinator.state.model.ClusterState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks the health of the cluster. A check makes a linearizable read. It then asks every replica
 * for the hash of its state at the log index of that read, so that the replicas can be compared.
 *
 * <p>A check ends within {@link Limits#judgement}, even if coordinators hang. It ends early if no
 * majority is running. One execution of the check is called a <em>round</em>. All requests that are
 * waiting when a round begins share its result.
 */
public final class HealthCheck {

  /**
   * The longest wait for another replica's answer. That replica may first have to apply some log
   * entries, but a healthy one does so within milliseconds.
   */
  private static final Duration ANSWER = Duration.ofMillis(1_300);

  private static final Duration SHORTEST = Duration.ofMillis(150);

  /**
   * A linearizable read takes less than this, unless an election is running or coordinators are
   * down.
   */
  private static final long CALM_MILLIS = 500;

  /**
   * Limits the rate of rounds. Each round puts load on all members, and many clients may ask at
   * once.
   */
  private static final SharedRounds.Pace PACE = new SharedRounds.Pace(Duration.ofMillis(250), 4);

  private final Cluster cluster;
  private final ReplicaRoute self;
  private final PeerClient peers;
  private final Executor readers;
  private final SharedRounds<HealthReport> linearizable;
  private final SharedRounds<HealthReport> stale;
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

  /**
   * Creates the scheduler of rounds. A delayed round starts on the timer's thread, which is safe
   * because starting a round does not block.
   */
  private SharedRounds<HealthReport> rounds(boolean confirmed) {
    return new SharedRounds<>(
        PACE,
        deadline -> judge(confirmed, deadline),
        millis -> CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run),
        System::nanoTime);
  }

  /**
   * Answers {@code GET /health}. The HTTP status is 200 whenever a majority is available, and the
   * field {@code status} says whether the cluster is healthy.
   */
  public CompletableFuture<Reply> health(Call call) {
    return judged(call).thenApplyAsync(HealthReport::health, readers);
  }

  /** Answers {@code GET /members} with the status of every coordinator. */
  public CompletableFuture<Reply> members(Call call) {
    return judged(call).thenApplyAsync(HealthReport::members, readers);
  }

  private CompletableFuture<HealthReport> judged(Call call) {
    return judged(call.wantsStale());
  }

  /**
   * Returns the result of the next round.
   *
   * @param alone whether to skip the linearizable read and use this replica's local state
   */
  CompletableFuture<HealthReport> judged(boolean alone) {
    SharedRounds<HealthReport> rounds = alone ? stale : linearizable;
    return rounds.join(System.nanoTime() + Limits.judgement(cluster.replica()).toNanos());
  }

  private CompletableFuture<HealthReport> judge(boolean confirmed, long deadline) {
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
                        return new HealthReport(cluster, here, answers, confirmed, clock, disks);
                      });
            },
            readers);
  }

  /**
   * Makes a linearizable read. The read fails early if it becomes certain that no majority is
   * running. On a busy machine, it would otherwise wait a long time for a leader that cannot be
   * elected.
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
    long gone = answers.stream().filter(Answer::absent).count();
    if (gone > (answers.size() - 1) / 2) {
      read.completeExceptionally(
          new NotLeaderException(
              "no majority: " + gone + " of " + answers.size() + " coordinators are not running"));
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
            ? "replica?" + Audience.WITH_MARKS
            : "replica?"
                + Audience.WITH_MARKS
                + "&index="
                + status.appliedIndex()
                + "&waitMillis="
                + wait;
    List<CompletableFuture<Answer>> asked = new ArrayList<>();
    for (ClusterMember member : cluster.members().members()) {
      if (member.id().equals(cluster.members().selfId())) {
        asked.add(CompletableFuture.completedFuture(itself(member, status)));
        continue;
      }
      asked.add(
          peers
              .get(member.admin(), path, ReplicaInfo.class, timeout)
              // The request's own timeout does not cover a slow lookup of the host name.
              .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
              .handle((view, failure) -> answer(member, view, failure)));
    }
    return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> asked.stream().map(CompletableFuture::join).toList());
  }

  private Answer itself(ClusterMember member, ReplicaStatus status) {
    return new Answer(member, self.view(status, status.appliedIndex()), "");
  }

  private static Answer answer(
      ClusterMember member, @Nullable ReplicaInfo status, @Nullable Throwable failure) {
    if (failure == null && status != null) {
      // Older releases do not send their time.
      long ahead = status.wallMillis() == 0 ? 0 : status.wallMillis() - System.currentTimeMillis();
      return new Answer(member, status, "", ahead, false);
    }
    String why = failure == null ? "no answer" : Failures.summary(failure);
    return new Answer(
        member,
        null,
        Failures.isOfName(why) ? why : why + " at " + member.admin(),
        0,
        failure != null && Failures.provesAbsence(failure));
  }
}
