package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.checkpoint.state.CheckpointKind;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import java.util.List;
import java.util.SortedMap;

/**
 * The code and the arguments of a job, with the field names of a submission.
 *
 * @param inputEnded whether the job has read all its input, so that no job can continue from it
 */
record DefinitionJson(
    String jarSha256,
    String entryClass,
    SortedMap<String, String> arguments,
    List<LibraryJson> libraries,
    boolean inputEnded) {

  record LibraryJson(String sha256, String name) {}

  static DefinitionJson of(JobState job) {
    JobSpec spec = job.spec();
    CheckpointState newest = job.checkpoint(job.newestCompleted());
    return new DefinitionJson(
        spec.jarSha256(),
        spec.entryClass(),
        spec.arguments(),
        spec.libraries().stream().map(one -> new LibraryJson(one.sha256(), one.name())).toList(),
        newest != null && newest.kind() == CheckpointKind.FINAL);
  }
}
