package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.value.Field;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The agents of a job's last few attempts that took checkpoints. They are only displayed with those
 * checkpoints, so they are not part of the state's hash.
 *
 * @param attempts the newest first
 */
public record PastPlaces(@Field(1) List<OfAttempt> attempts) {
  public static final PastPlaces NONE = new PastPlaces(List.of());

  /** An attempt of the widest job takes 20 KB. */
  private static final int MOST = 3;

  /**
   * The agents of one attempt.
   *
   * @param indexes for each task, the index of its agent in {@code agents}
   */
  public record OfAttempt(
      @Field(1) Attempt attempt, @Field(2) List<String> agents, @Field(3) List<Integer> indexes) {
    /** Returns the agent of a task. */
    public String agentOf(int task) {
      return agents.get(indexes.get(task));
    }
  }

  /** Drops the attempts beyond the limit. */
  public PastPlaces {
    attempts = attempts.stream().limit(MOST).toList();
  }

  /** Returns a copy that includes an attempt that has just ended. */
  public PastPlaces plus(AttemptState ended) {
    List<String> ofTasks = ended.placement().stream().map(place -> place.agent().value()).toList();
    List<String> agents = ofTasks.stream().distinct().sorted().toList();
    List<Integer> indexes =
        ofTasks.stream().map(one -> Collections.binarySearch(agents, one)).toList();
    return new PastPlaces(
        Stream.concat(Stream.of(new OfAttempt(ended.number(), agents, indexes)), attempts.stream())
            .toList());
  }

  /** Returns the agents of an attempt, or null if they are no longer known. */
  public @Nullable OfAttempt of(Attempt attempt) {
    return attempts.stream().filter(one -> one.attempt().equals(attempt)).findFirst().orElse(null);
  }
}
