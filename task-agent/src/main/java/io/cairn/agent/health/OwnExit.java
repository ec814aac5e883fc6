package io.cairn.agent.health;

import io.cairn.agent.AgentEnd;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.process.ExitCode;
import io.cairn.process.threads.Daemons;
import io.cairn.protocol.v1.ExitAnswer;
import io.cairn.protocol.v1.ExitWish;
import io.cairn.protocol.v1.OwnProbes;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the agent exits by its own choice, so that its supervisor starts a new process. It
 * asks the leader first, because the agents of a pool often have the same reason at the same time.
 * This class is thread-safe.
 */
public final class OwnExit {
  /** An exhausted agent that no leader has answered for this long cannot work at all. */
  static final long UNANSWERED_MILLIS = 60_000;

  /** Why the agent exits. The task is null if the agent is exhausted. */
  public record Reason(String why, StuckTasks.@Nullable Overdue task) {}

  private final LongSupplier millis;
  private final CompletableFuture<Reason> due = new CompletableFuture<>();
  private @Nullable Reason wish;
  private long sinceMillis;
  private long answeredMillis;

  OwnExit(LongSupplier millis) {
    this.millis = millis;
  }

  /** Returns the reason to exit, or null if a new process would mend nothing. */
  static @Nullable Reason reason(
      Optional<ResourceWatch.Shortage> shortage, Optional<StuckTasks.Overdue> stuck) {
    String overdue = "a cancelled task has not ended within cancellationTimeoutMillis: ";
    return stuck
        .map(task -> new Reason(overdue + task.why(), task))
        .or(
            () ->
                shortage
                    .filter(ResourceWatch.Shortage::freedByExit)
                    .map(one -> new Reason(one.evidence().getWhy(), null)))
        .orElse(null);
  }

  /** Notes the present reason to exit, or that there is none any more. */
  synchronized void wishes(@Nullable Reason reason) {
    long now = millis.getAsLong();
    sinceMillis = wish == null ? now : sinceMillis;
    answeredMillis = wish == null ? now : answeredMillis;
    wish = reason;
    if (reason != null && reason.task() == null && now - answeredMillis >= UNANSWERED_MILLIS) {
      due.complete(reason);
    }
  }

  public synchronized void answered(ExitAnswer answer) {
    answeredMillis = millis.getAsLong();
    if (wish != null && answer == ExitAnswer.EXIT_ANSWER_GRANTED) {
      due.complete(wish);
    }
  }

  synchronized void addTo(OwnProbes.Builder report) {
    if (wish != null) {
      StuckTasks.Overdue task = wish.task();
      report.setExitWish(
          ExitWish.newBuilder()
              .setWhy(wish.why())
              .setForMillis(millis.getAsLong() - sinceMillis)
              .setJobId(task == null ? 0 : task.jobId()));
    }
  }

  /** Returns a future that completes when the agent should exit. */
  CompletableFuture<Reason> due() {
    return due;
  }

  /**
   * Runs the stop on a thread of its own when it is due. The agent ends even if that fails, because
   * it has no threads or descriptors left.
   */
  public void whenDue(Consumer<Reason> stop, CompletableFuture<AgentEnd> ended) {
    var unused =
        due.thenAcceptAsync(stop, work -> Daemons.of("exit", work).start())
            .whenComplete(
                (done, failure) ->
                    ended.complete(new AgentEnd(ExitCode.NEEDS_RESTART, due.join().why())));
  }
}
