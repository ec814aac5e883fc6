package io.cairn.chaos.gray;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.workload.SequenceWorkload;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Looks for committed output of one job from a checkpoint that began after a given time. The
 * checkpoints of the job do not overlap, so a file that is written after one has begun cannot
 * belong to an earlier one. This class is not thread-safe.
 */
final class NewOutput {
  /** The times come from the files, so a rare look costs no precision. */
  private static final long LOOK_MILLIS = 400;

  private final SequenceWorkload workload;
  private OptionalLong begun = OptionalLong.empty();
  private OptionalLong committed = OptionalLong.empty();

  private NewOutput(SequenceWorkload workload) {
    this.workload = workload;
  }

  /** Waits until all jobs have such output, and returns when the last of them committed it. */
  static long await(List<SequenceWorkload> workloads, long sinceMillis, boolean atUsualPace) {
    List<NewOutput> all = workloads.stream().map(NewOutput::new).toList();
    for (NewOutput awaited : all) {
      Await.Condition found =
          () -> {
            if (awaited.committed.isEmpty()) {
              TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
              // The cluster lists only recent checkpoints, so no job may wait for its turn.
              for (NewOutput each : all) {
                each.look(sinceMillis, atUsualPace);
              }
            }
            return awaited.committed.isPresent();
          };
      awaited
          .workload
          .job()
          .await("new committed output" + (atUsualPace ? " at the usual pace" : ""), found);
    }
    return all.stream().mapToLong(one -> one.committed.orElseThrow()).max().orElseThrow();
  }

  private void look(long sinceMillis, boolean atUsualPace)
      throws IOException, InterruptedException {
    if (begun.isEmpty()) {
      begun =
          workload.job().checkpoints().stream()
              .mapToLong(CheckpointInfo::requestedAt)
              .filter(at -> at > sinceMillis)
              .min();
    }
    if (begun.isPresent() && committed.isEmpty()) {
      committed = Commits.read(workload.committed()).resumedAfter(begun.getAsLong(), atUsualPace);
    }
  }
}
