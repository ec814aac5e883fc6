package io.cairn.coordinator.state.event;

import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.List;

/** An event about an upgrade of a job, its probation, or the job's previous versions. */
public sealed interface VersionEvent extends Event, OfJob {
  /** A user replaces the code of a job. The rule allocates the upgrade's id. */
  @Field(value = 35, level = 11, feature = "upgrading a job")
  record UpgradeJob(@Field(1) String requestId, @Field(2) JobId job, @Field(3) UpgradeRequest to)
      implements VersionEvent, Asked {
    public UpgradeJob {
      Text.name("request id", requestId);
    }
  }

  /** The time limit for the present step of a job's upgrade, rescale or drain has passed. */
  @Field(value = 36, level = 11)
  record ChangeOverdue(@Field(1) JobId job) implements VersionEvent {}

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
   *
   * @param timeoutMillis the time limit of the probation, or 0 for the defaults of both times
   * @param probationMillis how long the previous version waits for input
   */
  @Field(value = 48, level = RuleLevel.ROLLBACK, feature = "a rollback")
  record ReturnToCut(
      @Field(1) String requestId,
      @Field(2) JobId job,
      @Field(3) long version,
      @Field(4) String who,
      @Field(value = 5, level = RuleLevel.SAFE_CHANGES) long timeoutMillis,
      @Field(value = 6, level = RuleLevel.SAFE_CHANGES) long probationMillis)
      implements VersionEvent, Asked {
    public ReturnToCut {
      Text.asked(requestId, who);
      if (timeoutMillis != 0) {
        UpgradeRequest.checkTimes(timeoutMillis, probationMillis);
      }
    }

    /** Creates a request with the default times. */
    public ReturnToCut(String requestId, JobId job, long version, String who) {
      this(requestId, job, version, who, 0, 0);
    }
  }

  /** A user gives up the upgrade with this id, unless it is done. */
  @Field(value = 81, level = RuleLevel.SAFE_CHANGES, feature = "withdrawing an upgrade")
  record UpgradeWithdrawn(
      @Field(1) String requestId, @Field(2) JobId job, @Field(3) long upgrade, @Field(4) String who)
      implements VersionEvent, Asked {
    public UpgradeWithdrawn {
      Text.asked(requestId, who);
    }
  }
}
