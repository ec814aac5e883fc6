package io.cairn.coordinator.leader;

import io.cairn.coordinator.checkpoint.value.AgentId;
import io.cairn.coordinator.checkpoint.value.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Questions of people who have a job's jar, and want to know what it defines. An agent finds out,
 * as it does before a deployment: code of users never runs in a coordinator. Each question is with
 * one agent at a time, and with the next when that one is silent. The leader's memory; any thread.
 */
public final class JobPlans {
  /** Open at the same time: people ask, and wait for the answer. */
  static final int MOST = 16;

  /** A jar is fetched and loaded in far less; an agent of an older release never answers. */
  static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(6);

  /**
   * What an agent is to find out.
   *
   * @param entryClass empty: which there are
   */
  public record Question(
      @Field(1) long number,
      @Field(2) String jarSha256,
      @Field(3) String entryClass,
      @Field(4) SortedMap<String, String> arguments) {}

  /**
   * What it has found.
   *
   * @param entryClasses where none was named
   * @param graph as JSON, not checked yet; empty with a refusal, and where no class was named
   * @param refusal why the job cannot be defined; else empty
   */
  public record Answer(
      @Field(2) List<String> entryClasses, @Field(6) String graph, @Field(4) String refusal) {}

  private static final class Open {
    private final Question question;
    private final CompletableFuture<Answer> answer = new CompletableFuture<>();
    private @Nullable AgentId with;
    private long sinceNanos;

    private Open(Question question) {
      this.question = question;
    }
  }

  private final LongSupplier nanoClock;
  private final TreeMap<Long, Open> open = new TreeMap<>();
  private long last;

  /** {@code nanoClock}: a monotonic one. */
  public JobPlans(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /** Empty when too many are open. Whoever gives up cancels the future. */
  public synchronized Optional<CompletableFuture<Answer>> ask(
      String jarSha256, String entryClass, Map<String, String> arguments) {
    open.values().removeIf(each -> each.answer.isDone());
    if (open.size() >= MOST) {
      return Optional.empty();
    }
    last++;
    Open asked = new Open(new Question(last, jarSha256, entryClass, new TreeMap<>(arguments)));
    open.put(last, asked);
    return Optional.of(asked.answer);
  }

  /** What this agent is to be asked now; it will not be asked the same again before others were. */
  public synchronized List<Question> next(AgentId agent) {
    long now = nanoClock.getAsLong();
    List<Question> questions = new ArrayList<>();
    for (Open each : open.values()) {
      boolean free = each.with == null || now - each.sinceNanos > TURN_NANOS;
      if (free && !each.answer.isDone() && !agent.equals(each.with)) {
        each.with = agent;
        each.sinceNanos = now;
        questions.add(each.question);
      }
    }
    return questions;
  }

  /** The first answer counts. */
  public void answered(long number, Answer answer) {
    Open asked;
    synchronized (this) {
      asked = open.remove(number);
    }
    if (asked != null) {
      asked.answer.complete(answer);
    }
  }
}
