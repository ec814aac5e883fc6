package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.DefinitionInfo;
import io.cairn.admin.answer.LibraryRef;
import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;

/** Describes the code and the arguments of a job for the HTTP API. */
final class DefinitionJson {
  private DefinitionJson() {}

  static DefinitionInfo of(JobState job) {
    JobSpec spec = job.spec();
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return new DefinitionInfo(
        spec.jarSha256(),
        spec.entryClass(),
        spec.arguments(),
        spec.libraries().stream().map(one -> new LibraryRef(one.sha256(), one.name())).toList(),
        newest != null && newest.kind() == CheckpointKind.FINAL);
  }
}
