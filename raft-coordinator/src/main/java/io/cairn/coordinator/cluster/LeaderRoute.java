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
import io.cairn.process.Futures;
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
 * Brings a command to the leader: here, or, over one hop, on the member that leads. While nobody
 * leads, or the answer of the old leader is lost, it tries again until the time is up, and at once
 * when somebody leads; commands are deduplicated by their request id, so a repeated one does no
 * harm.
 */
public final class LeaderRoute {
  private static final long PAUSE_MILLIS = 50;

  private final ReplicatedState replica;
  private final CurrentMembership membership;
  private final Forwarding forwarding;
  private final Executor executor;
  private final Set<Pause> pauses = ConcurrentHashMap.newKeySet();

  /** The time between two attempts of a command; ends once, by the clock or by readiness. */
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
        tryAgain(); // the new leader keeps what it gets until it is ready
      }
    }

    private void tryAgain() {
      try {
        executor.execute(this::nowThere);
      } catch (RejectedExecutionException closed) {
        // this member serves no longer; whoever asked asks another
      }
    }

    /** Ends the attempts that wait for the leader before, and then all pauses. */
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
      // the attempts find that out
    }
  }

  /** Runs attempts on the executor, which they do not block. */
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

  /** What the command answers, on whichever member leads. */
  public CompletableFuture<Reply> onLeader(
      Call call, Function<Term, CompletableFuture<Reply>> command) {
    return onLeader(call, Limits.consensus(replica), command);
  }

  /**
   * The same for what reads and writes much in the blob store: only to find the leader is bound.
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

  /** What is done for one command, one attempt after the other. */
  private final class Attempts {
    private final Call call;
    private final Duration within;
    private final Function<Term, CompletableFuture<Reply>> command;
    private final CompletableFuture<Reply> answer = new CompletableFuture<>();
    private final long deadline = System.nanoTime() + Limits.consensus(replica).toNanos();

    /** Between two attempts why the one before has failed; null while one is under way. */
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
      failed = null;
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

    /** That the time was up says less than what the last attempt has found. */
    private Throwable why(Throwable failure) {
      Throwable before = failed;
      return told(failure instanceof TimeoutException && before != null ? before : failure);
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
            membership.selfId() + " does not lead, and knows no leader that is ready"));
  }

  /** A leader that was asked and did not answer may have done it. */
  private static Throwable told(Throwable failure) {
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
