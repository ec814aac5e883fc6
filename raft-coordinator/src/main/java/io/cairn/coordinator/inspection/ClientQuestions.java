package io.cairn.coordinator.inspection;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.replication.NotLeaderException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The questions of jobs' clients that wait for an agent's answer. A question goes to each agent
 * that may have the answer, with the reply to its next heartbeat. This class is thread-safe.
 */
public final class ClientQuestions {
  /** The most open questions in a cluster. Each has a client that waits for it. */
  public static final int MAX_OPEN = 32;

  /**
   * A request to a job's first task, or the question for an attempt's result.
   *
   * @param request the request, or nothing for the result
   * @param offset where the page begins in the answer
   */
  public record Question(JobId job, Attempt attempt, Optional<ByteString> request, int offset) {}

  /** A question with the number that its answer must have. */
  public record Numbered(long number, Question question) {}

  /**
   * A part of an answer.
   *
   * @param size the size of the whole answer
   * @param checksum the CRC-32C of the whole answer
   */
  public record Page(ByteString bytes, int size, int checksum) {}

  private record Open(
      Question question,
      Set<AgentId> unasked,
      Set<AgentId> unanswered,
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
    if (open.size() >= MAX_OPEN) {
      return Optional.empty();
    }
    CompletableFuture<Optional<Page>> answer = new CompletableFuture<>();
    if (agents.isEmpty()) {
      answer.complete(Optional.empty());
    }
    open.put(++last, new Open(question, new HashSet<>(agents), new HashSet<>(agents), answer));
    return Optional.of(answer);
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

  /** Takes an agent's answer. The first page that arrives counts. */
  public void answered(long number, AgentId agent, Optional<Page> page) {
    Open found;
    synchronized (this) {
      found = open.get(number);
      if (found == null
          || !found.unanswered.remove(agent)
          || (page.isEmpty() && !found.unanswered.isEmpty())) {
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
