package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.protocol.value.HashedWithTexts;
import io.cairn.coordinator.state.value.Field;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The most recent requests of users, with their outcomes. A repeated request gets the stored
 * outcome.
 *
 * @param next the number of the next request
 * @param answers the outcomes, by the kind and id of the request
 * @param order maps the number of each request to its key in {@code answers}, oldest first. It is
 *     derived from {@code answers}
 */
public record RequestLog(
    long next, HashedMap<String, Answer> answers, TreePMap<Long, String> order) {

  /** The empty log. */
  public static final RequestLog EMPTY = new RequestLog(1, HashedMap.empty(), TreePMap.empty());

  /**
   * An answered request.
   *
   * @param number the request's position among all requests
   * @param key the kind and id of the request
   * @param outcome the request's outcome
   */
  @Field(3)
  public record Answer(@Field(1) long number, @Field(2) String key, @Field Outcome outcome)
      implements HashedWithTexts {
    @Override
    public long hash(boolean withTexts) {
      Hash64 hash = Hash64.of("request").add(number).add(key);
      if (outcome instanceof Outcome.Accepted accepted) {
        return hash.add(1).add(accepted.id()).end();
      }
      Hash64 kind =
          outcome instanceof Outcome.Rejected no ? hash.add(3).add(no.code().code()) : hash.add(2);
      return kind.addText(outcome.reason(), withTexts).end();
    }
  }

  /** Returns the outcome of a request, or null if it is not remembered. */
  public @Nullable Outcome answerOf(String key) {
    Answer answer = answers.get(key);
    return answer == null ? null : answer.outcome();
  }

  /** Adds an answer, and forgets the oldest ones beyond the limit. */
  public RequestLog plus(String key, Outcome outcome, int limit) {
    RequestLog log = plus(new Answer(next, key, outcome));
    while (log.order.size() > limit) {
      Map.Entry<Long, String> oldest = log.order.firstEntry();
      log =
          new RequestLog(
              log.next, log.answers.minus(oldest.getValue()), log.order.minus(oldest.getKey()));
    }
    return log;
  }

  /** Adds an answer with its original number, when a Raft snapshot is read. */
  public RequestLog plus(Answer answer) {
    return new RequestLog(
        Math.max(next, answer.number() + 1),
        answers.plus(answer.key(), answer),
        order.plus(answer.number(), answer.key()));
  }

  long sum(boolean withTexts) {
    return answers.sum(withTexts) + next;
  }
}
