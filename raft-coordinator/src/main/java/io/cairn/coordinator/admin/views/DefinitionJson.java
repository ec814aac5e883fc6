package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.DefinitionInfo;
import io.cairn.admin.answer.LibraryRef;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.value.Pools;

/** Describes the code and the arguments of a job for the HTTP API. */
final class DefinitionJson {
  private DefinitionJson() {}

  /** Describes a previous version of the job. */
  static DefinitionInfo of(JobState job, long number) {
    PreviousVersion version = job.versions().history().version(number);
    if (version == null) {
      throw ProblemException.of(404, "not-found", job.id() + " has no previous version " + number);
    }
    return of(job, version.spec());
  }

  static DefinitionInfo of(JobState job, JobSpec spec) {
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return new DefinitionInfo(
        spec.jarSha256(),
        spec.entryClass(),
        spec.arguments(),
        spec.libraries().stream().map(one -> new LibraryRef(one.sha256(), one.name())).toList(),
        newest != null && newest.kind() == CheckpointKind.FINAL,
        spec.graph().keyGroups(),
        Pools.stored(job.pool()));
  }
}
