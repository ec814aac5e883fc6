package io.cairn.coordinator.checkpoint.event;

import io.cairn.coordinator.checkpoint.graph.JobGraph;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
import io.cairn.coordinator.checkpoint.value.Text;
import java.util.List;

/** An event about the probation of a job's new version, or about its previous versions. */
public sealed interface VersionEvent extends Event.OfVersions {
  /** These operators of a new version have emitted or read a record in this attempt. */
  @Field(value = 40, level = RuleLevel.PROBATION)
  record OperatorsTried(
      @Field(1) JobId job, @Field(2) Attempt attempt, @Field(3) List<String> operators)
      implements VersionEvent {
    public OperatorsTried {
      operators = List.copyOf(operators);
      if (operators.size() > JobGraph.MAX_OPERATORS) {
        throw new IllegalArgumentException(operators.size() + " operators in one event");
      }
    }
  }

  /** The old version hangs in this attempt, so the upgrade does not wait for its cut. */
  @Field(value = 41, level = RuleLevel.CUT_GIVEN_UP)
  record CutGivenUp(@Field(1) JobId job, @Field(2) Attempt attempt) implements VersionEvent {}

  /** The time for which the job keeps the cut of a previous version has passed. */
  @Field(value = 47, level = RuleLevel.ROLLBACK)
  record CutExpired(@Field(1) JobId job) implements VersionEvent {}

  /**
   * A user returns a job to a previous version, and to the state that this version had at its cut.
   * The outcome has the id of the job that runs it, which may be a new one.
   */
  @Field(value = 48, level = RuleLevel.ROLLBACK, feature = "a rollback")
  record ReturnToCut(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) long version, @Field(4) String who)
      implements VersionEvent, Asked {
    public ReturnToCut {
      Text.asked(requestId, who);
    }
  }
}
