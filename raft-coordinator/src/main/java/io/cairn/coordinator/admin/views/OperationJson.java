package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.CauseInfo;
import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.OperationInfo;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.progress.ShownNames;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.Operations;
import io.cairn.coordinator.state.value.JobId;
import org.jspecify.annotations.Nullable;

/** Describes operations and causes for the HTTP API. */
final class OperationJson {
  private OperationJson() {}

  static Listing.Operations newest(ClusterState state, int limit) {
    return new Listing.Operations(
        state.operations().all().descendingMap().values().stream()
            .limit(limit)
            .map(one -> of(state, one))
            .toList());
  }

  static OperationInfo withId(ClusterState state, long id) {
    Operation found = state.operations().all().get(id);
    if (found == null) {
      throw ProblemException.of(
          404,
          "not-found",
          "no operation %d is known; the cluster keeps the last %d".formatted(id, Operations.MOST));
    }
    return of(state, found);
  }

  private static OperationInfo of(ClusterState state, Operation one) {
    JobState job = one.job() == 0 ? null : state.job(new JobId(one.job()));
    CheckpointState taken = job == null ? null : job.checkpoint(new CheckpointId(one.checkpoint()));
    var savepoint = taken == null ? null : taken.savepoint();
    return new OperationInfo(
        one.id(),
        one.kind().name(),
        one.status().name(),
        one.who(),
        one.begunWallMillis(),
        one.endedWallMillis(),
        one.job(),
        job == null ? "" : job.spec().name(),
        one.agent(),
        one.checkpoint(),
        savepoint == null ? "" : savepoint.name(),
        of(one.cause()),
        job == null ? one.reason() : ShownNames.in(job, one.reason()));
  }

  static @Nullable CauseInfo of(@Nullable JobCause cause) {
    return cause == null ? null : new CauseInfo(cause.code().name(), cause.agent(), cause.task());
  }
}
