package io.cairn.coordinator.cluster;

import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.CurrentMembership;
import io.cairn.coordinator.replication.Leadership;
import io.cairn.coordinator.replication.LeadershipListener;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.replication.OutcomeUnknownException;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.process.threads.Futures;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command on the leader. If this coordinator is not the leader, it forwards the command to
 * the leader. A command that has already been forwarded is not forwarded again.
 *
 * <p>If there is no leader, or the old leader's answer is lost, the command is retried until its
 * time is up. A retry starts at once when a new leader appears. Retries are safe, because commands
 * are deduplicated by their request id.
 */
public final class LeaderRoute {
  private static final long PAUSE_MILLIS = 50;

  private final ReplicatedState replica;
  private final CurrentMembership membership;
  private final Forwarding forwarding;
  private final Executor executor;
  private final Set<Pause> pauses = ConcurrentHashMap.newKeySet();

  /**
   * The wait between two attempts. It ends when its timer fires or when a leader is ready,
   * whichever comes first.
   */
  private final class Pause implements Runnable {
    private final Runnable next;

    private Pause(Runnable next) {
      this.next = next;
    }

    @Override
    public void run() {
      if (pauses.remove(this)) {
        next.run();
      }
    }
  }

  private final class Leads implements LeadershipListener {
    @Override
    public void onLeaderReady(Term term) {
      tryAgain();
    }

    @Override
    public void onFollowing() {
      if (replica.leadership().leaderId().isPresent()) {
        // The new leader may not be ready yet, but it keeps a forwarded request waiting until it
        // is.
        tryAgain();
      }
    }

    private void tryAgain() {
      try {
        executor.execute(this::nowThere);
      } catch (RejectedExecutionException closed) {
        // this coordinator is stopping, and the client will ask another one
      }
    }

    /** Fails the attempts that wait for the previous leader, and then ends all pauses. */
    private void nowThere() {
      replica
          .leadership()
          .leaderId()
          .flatMap(membership::member)
          .ifPresent(leader -> forwarding.leads(leader.admin()));
      pauses.forEach(executor::execute);
    }

    @Override
    public void onLeaderLost(Term term) {
      // Nothing to do: running attempts fail by themselves and are retried.
    }
  }

  /** Creates a route. Attempts run on the executor and do not block it. */
  public LeaderRoute(
      ReplicatedState replica,
      CurrentMembership membership,
      Forwarding forwarding,
      Executor executor) {
    this.replica = replica;
    this.membership = membership;
    this.forwarding = forwarding;
    this.executor = executor;
    replica.subscribe(new Leads());
  }

  /** Runs the command on the leader, and returns its reply. */
  public CompletableFuture<Reply> onLeader(
      Call call, Function<Term, CompletableFuture<Reply>> command) {
    return onLeader(call, Limits.consensus(replica), command);
  }

  /**
   * Runs a long command on the leader, such as one that scans the blob store. The usual time limit
   * of a few seconds applies only to finding the leader, and not to the command itself.
   */
  public CompletableFuture<Reply> workOnLeader(
      Call call, Function<Term, CompletableFuture<Reply>> command) {
    return onLeader(call, Limits.WORK, command);
  }

  private CompletableFuture<Reply> onLeader(
      Call call, Duration within, Function<Term, CompletableFuture<Reply>> command) {
    Attempts attempts = new Attempts(call, within, command);
    executor.execute(attempts::next);
    return attempts
        .answer
        .orTimeout(within.toMillis(), TimeUnit.MILLISECONDS)
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(attempts.why(Futures.unwrap(failure))));
  }

  /** The successive attempts of one command. */
  private final class Attempts {
    private final Call call;
    private final Duration within;
    private final Function<Term, CompletableFuture<Reply>> command;
    private final CompletableFuture<Reply> answer = new CompletableFuture<>();
    private final long deadline = System.nanoTime() + Limits.consensus(replica).toNanos();

    /** Why the previous attempt failed. It is null while an attempt is running. */
    private volatile @Nullable Throwable failed;

    private Attempts(Call call, Duration within, Function<Term, CompletableFuture<Reply>> command) {
      this.call = call;
      this.within = within;
      this.command = command;
    }

    private void next() {
      if (answer.isDone()) {
        return;
      }
      // An unknown outcome stays unknown, but "there is no leader" may not hold for this try.
      if (!(failed instanceof IOException)) {
        failed = null;
      }
      CompletableFuture<Reply> reply;
      try {
        reply = once(call, within, command);
      } catch (RuntimeException refused) {
        answer.completeExceptionally(refused);
        return;
      }
      CompletableFuture<Reply> unused =
          reply.whenComplete(
              (value, failure) -> {
                if (failure == null) {
                  answer.complete(value);
                } else {
                  goOn(Futures.unwrap(failure));
                }
              });
    }

    private void goOn(Throwable failure) {
      if (!mayRetry(failure)
          || deadline - System.nanoTime() <= TimeUnit.MILLISECONDS.toNanos(2 * PAUSE_MILLIS)) {
        answer.completeExceptionally(failure);
        return;
      }
      failed = failure;
      Pause pause = new Pause(this::next);
      pauses.add(pause);
      CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, executor)
          .execute(pause);
    }

    /**
     * Returns the failure to report. If the time ran out between two attempts, the last attempt's
     * failure is reported, because it says more than a timeout.
     */
    private Throwable why(Throwable failure) {
      Throwable before = failed;
      return reported(failure instanceof TimeoutException && before != null ? before : failure);
    }
  }

  private CompletableFuture<Reply> once(
      Call call, Duration within, Function<Term, CompletableFuture<Reply>> command) {
    Leadership leadership = replica.leadership();
    if (leadership.readyTerm().isPresent()) {
      return command.apply(leadership.readyTerm().get());
    }
    Optional<ClusterMember> leader = membership.otherLeader(leadership);
    if (leader.isPresent() && !call.forwarded()) {
      return forwarding.send(leader.get().admin(), call, within);
    }
    return CompletableFuture.failedFuture(
        new NotLeaderException(
            membership.selfId() + " is not the leader, and knows no leader that is ready"));
  }

  /**
   * Reports a network error as an unknown outcome, because the leader may have executed the
   * command.
   */
  private static Throwable reported(Throwable failure) {
    return failure instanceof IOException
        ? new OutcomeUnknownException("the leader does not answer: " + failure)
        : failure;
  }

  private static boolean mayRetry(Throwable failure) {
    return failure instanceof NotLeaderException
        || failure instanceof OutcomeUnknownException
        || failure instanceof IOException;
  }
}
