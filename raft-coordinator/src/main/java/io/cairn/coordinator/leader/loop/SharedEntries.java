package io.cairn.coordinator.leader.loop;

import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Proposes one leader's events to the log. An event that is not urgent waits for the next event,
 * and is written into the same log entry. This saves work, because a log entry costs about the same
 * however many events it holds. This class is thread-safe.
 */
final class SharedEntries {
  /**
   * How long an event that is not urgent waits for the next event. The time counts from when the
   * leader's loop first notices the waiting event.
   */
  static final long MAX_WAIT_MILLIS = 1_000;

  private static final long NONE = -1;

  private final ReplicatedState replicated;
  private final Term term;
  private List<Waiting> waiting = new ArrayList<>();
  private long seenWaitingMillis = NONE;

  private record Waiting(Event event, CompletableFuture<List<Outcome>> answer) {}

  SharedEntries(ReplicatedState replicated, Term term) {
    this.replicated = replicated;
    this.term = term;
  }

  /** Proposes the event now, followed by all waiting events. */
  CompletableFuture<List<Outcome>> propose(Event event) {
    return propose(List.of(event));
  }

  /** Proposes an entry whose purpose is to advance the clock in the replicated state. */
  CompletableFuture<List<Outcome>> tick() {
    return propose(List.of());
  }

  /**
   * Proposes the event together with the next event. If no other event comes, this one is proposed
   * alone after one or two seconds.
   */
  synchronized CompletableFuture<List<Outcome>> proposeLater(Event event) {
    CompletableFuture<List<Outcome>> answer = new CompletableFuture<>();
    waiting.add(new Waiting(event, answer));
    return answer;
  }

  /** Proposes the events that have waited too long. It must be called at least once a second. */
  void proposeOverdue(long nowMillis) {
    if (isOverdue(nowMillis)) {
      var unused = propose(List.of());
    }
  }

  private synchronized boolean isOverdue(long nowMillis) {
    if (waiting.isEmpty()) {
      return false;
    }
    if (seenWaitingMillis == NONE) {
      seenWaitingMillis = nowMillis;
    }
    return nowMillis - seenWaitingMillis >= MAX_WAIT_MILLIS;
  }

  private CompletableFuture<List<Outcome>> propose(List<Event> now) {
    List<Waiting> along = takeWaiting();
    List<Event> events = new ArrayList<>(now);
    along.forEach(later -> events.add(later.event()));
    CompletableFuture<List<Outcome>> all = replicated.propose(term, events);
    if (along.isEmpty()) {
      return all;
    }
    var unused = all.whenComplete((outcomes, error) -> answer(along, now.size(), outcomes, error));
    return all.thenApply(outcomes -> outcomes.subList(0, now.size()));
  }

  private synchronized List<Waiting> takeWaiting() {
    List<Waiting> taken = waiting;
    waiting = new ArrayList<>();
    seenWaitingMillis = NONE;
    return taken;
  }

  private static void answer(
      List<Waiting> along, int at, @Nullable List<Outcome> outcomes, @Nullable Throwable error) {
    for (int i = 0; i < along.size(); i++) {
      CompletableFuture<List<Outcome>> answer = along.get(i).answer();
      if (outcomes == null) {
        answer.completeExceptionally(error);
      } else {
        answer.complete(outcomes.subList(at + i, at + i + 1));
      }
    }
  }
}
