package io.cairn.coordinator.inspection;

import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.state.value.AgentId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The key look-ups that wait for an agent's answer. Any agent can answer, because checkpoints are
 * in the blob store. A question goes to the agent whose heartbeat comes first, and to a further one
 * whenever {@link #TURN_NANOS} have passed without an answer. This class is thread-safe.
 */
public final class KeyLookups {
  /** The most open look-ups in a cluster. Each has a user who waits for it. */
  public static final int MAX_OPEN = 8;

  /** How long one agent has to answer. A look-up in 2 GB of state takes less than 3 s. */
  static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(6);

  /**
   * A key, and the snapshots that may hold it.
   *
   * @param root the directory to which the paths in the handles are relative
   * @param handles the snapshots of the operator's tasks, in the order of instances
   * @param key the key as the user typed it
   */
  public record Question(
      String root, List<SnapshotHandle> handles, int keyGroups, String operator, String key) {}

  /** A question with the number that its answer must have. */
  public record Numbered(long number, Question question) {}

  /**
   * An agent's answer. Exactly one of its texts is not empty.
   *
   * @param json the key's state, not yet validated
   * @param refusal what is wrong with the question
   * @param failure why the agent could not read the state
   */
  public record Answer(String json, String refusal, String failure) {}

  private static final class Open {
    private final Question question;
    private final CompletableFuture<Answer> answer = new CompletableFuture<>();
    private final Set<AgentId> asked = new HashSet<>();
    private long askedNanos;

    private Open(Question question) {
      this.question = question;
    }
  }

  private final LongSupplier nanoClock;
  private final Map<Long, Open> open = new TreeMap<>();
  private long last;

  /** Creates an instance without look-ups. {@code nanoClock} is a monotonic clock. */
  public KeyLookups(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Adds a question and returns the future of its answer, or nothing if too many are open. A caller
   * that stops waiting must complete or cancel the future.
   */
  public synchronized Optional<CompletableFuture<Answer>> ask(Question question) {
    open.values().removeIf(each -> each.answer.isDone());
    if (open.size() >= MAX_OPEN) {
      return Optional.empty();
    }
    Open added = new Open(question);
    last++;
    open.put(last, added);
    return Optional.of(added.answer);
  }

  /** Returns the question to send to an agent. One message has room for only one. */
  public synchronized Optional<Numbered> next(AgentId agent) {
    open.values().removeIf(each -> each.answer.isDone());
    long now = nanoClock.getAsLong();
    for (Map.Entry<Long, Open> entry : open.entrySet()) {
      Open each = entry.getValue();
      if ((each.asked.isEmpty() || now - each.askedNanos > TURN_NANOS) && each.asked.add(agent)) {
        each.askedNanos = now;
        return Optional.of(new Numbered(entry.getKey(), each.question));
      }
    }
    return Optional.empty();
  }

  /** Completes a look-up, if this agent was asked for it. Only the first answer counts. */
  public void answered(long number, AgentId agent, Answer answer) {
    Open found;
    synchronized (this) {
      found = open.get(number);
      if (found == null || !found.asked.contains(agent)) {
        return;
      }
    }
    found.answer.complete(answer);
  }

  /** Fails all look-ups, because this coordinator has stopped leading. */
  public void clear() {
    List<Open> all;
    synchronized (this) {
      all = List.copyOf(open.values());
      open.clear();
    }
    all.forEach(
        each ->
            each.answer.completeExceptionally(
                new NotLeaderException("the leader has changed during the look-up")));
  }
}
