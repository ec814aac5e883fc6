package io.cairn.coordinator.inspection;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.replication.NotLeaderException;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.diagnostics.Diagnostic;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The questions of jobs' clients and of operators that wait for an agent's answer. A question goes
 * to each agent that may have the answer, with the reply to its next heartbeat. This class is
 * thread-safe.
 */
public final class ClientQuestions {
  /** The most open questions in a cluster. Each has a client that waits for it. */
  public static final int MAX_OPEN = 32;

  /** The most open diagnostics of one kind. They do not take the room of jobs' clients. */
  public static final int MAX_DIAGNOSTICS = 8;

  /** What an agent is asked. */
  public sealed interface Subject permits Question, AboutProcess {}

  /** A question about an agent's process. Only a profile has a job, a duration and a size. */
  public record AboutProcess(Diagnostic kind, long job, int seconds, int maxBytes)
      implements Subject {
    /** Creates a question that is no profile. */
    public AboutProcess(Diagnostic kind) {
      this(kind, 0, 0, 0);
    }
  }

  /**
   * A request to a job's first task, or the question for an attempt's result.
   *
   * @param request the request, or nothing for the result
   * @param offset where the page begins in the answer
   */
  public record Question(JobId job, Attempt attempt, Optional<ByteString> request, int offset)
      implements Subject {}

  /** A question with the number that its answer must have. */
  public record Numbered(long number, Subject question) {}

  /**
   * A part of an answer.
   *
   * @param size the size of the whole answer
   * @param checksum the CRC-32C of the whole answer
   */
  public record Page(ByteString bytes, int size, int checksum) {}

  private record Open(
      Subject question,
      Set<AgentId> unasked,
      Set<AgentId> unanswered,
      Map<AgentId, ByteString> pages,
      CompletableFuture<Optional<Page>> answer) {}

  private final Map<Long, Open> open = new TreeMap<>();
  private long last;

  /** Creates an instance without questions. */
  public ClientQuestions() {}

  /**
   * Adds a question and returns the future of its answer, or nothing if too many are open. The
   * answer is empty if none of the agents has it. A caller that stops waiting must complete the
   * future.
   */
  public synchronized Optional<CompletableFuture<Optional<Page>>> ask(
      Question question, Set<AgentId> agents) {
    open.values().removeIf(each -> each.answer.isDone());
    if (count(other -> other instanceof Question) >= MAX_OPEN) {
      return Optional.empty();
    }
    return Optional.of(add(question, agents).answer);
  }

  /**
   * Asks all of these agents, and returns the future of the answers that arrive in time. Returns
   * nothing if too many questions of this kind are open.
   */
  public synchronized Optional<CompletableFuture<Map<AgentId, ByteString>>> askEach(
      AboutProcess question, Set<AgentId> agents, Duration patience) {
    open.values().removeIf(each -> each.answer.isDone());
    if (count(other -> other instanceof AboutProcess about && about.kind == question.kind)
        >= MAX_DIAGNOSTICS) {
      return Optional.empty();
    }
    Open added = add(question, agents);
    return Optional.of(
        added
            .answer
            .completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
            .thenApply(ended -> new TreeMap<>(added.pages)));
  }

  private long count(Predicate<Subject> which) {
    return open.values().stream().map(Open::question).filter(which).count();
  }

  private Open add(Subject question, Set<AgentId> agents) {
    Open added =
        new Open(
            question,
            new HashSet<>(agents),
            new HashSet<>(agents),
            new ConcurrentHashMap<>(),
            new CompletableFuture<>());
    if (agents.isEmpty()) {
      added.answer.complete(Optional.empty());
    }
    open.put(++last, added);
    return added;
  }

  /** Returns the question to send to an agent. One message has room for only one. */
  public synchronized Optional<Numbered> next(AgentId agent) {
    open.values().removeIf(each -> each.answer.isDone());
    for (Map.Entry<Long, Open> each : open.entrySet()) {
      if (each.getValue().unasked.remove(agent)) {
        return Optional.of(new Numbered(each.getKey(), each.getValue().question));
      }
    }
    return Optional.empty();
  }

  /** Takes an agent's answer. For a job's client, the first page that arrives counts. */
  public void answered(long number, AgentId agent, Optional<Page> page) {
    Open found;
    synchronized (this) {
      found = open.get(number);
      if (found == null || !found.unanswered.remove(agent)) {
        return;
      }
      page.ifPresent(given -> found.pages.put(agent, given.bytes()));
      boolean suffices = page.isPresent() && found.question instanceof Question;
      if (!suffices && !found.unanswered.isEmpty()) {
        return;
      }
    }
    found.answer.complete(page);
  }

  /** Fails all questions, because this coordinator has stopped leading. */
  public void clear() {
    List<Open> all;
    synchronized (this) {
      all = List.copyOf(open.values());
      open.clear();
    }
    for (Open each : all) {
      each.answer.completeExceptionally(
          new NotLeaderException("the leader has changed during the request"));
    }
  }
}
