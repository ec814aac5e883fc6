package io.cairn.coordinator.store;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.SavepointInfo;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.state.model.SavepointName;
import io.cairn.coordinator.state.value.JobId;

/**
 * The paths of files in the blob store, relative to its root. Agents use the same layout when they
 * write segments, which are the files with the tasks' snapshot data.
 */
public final class StorePaths {
  /** The file that marks the directory of a savepoint that {@code cairn state import} has made. */
  public static final String IMPORT_MARKER = "_imported";

  private StorePaths() {}

  /**
   * Returns a job's root directory. The segment paths in the job's checkpoints are relative to it.
   */
  public static String job(JobId job) {
    return "jobs/" + job.value();
  }

  /**
   * Returns the directory of a checkpoint's metadata. A savepoint has all its files in this
   * directory.
   */
  public static String checkpoint(JobId job, CheckpointState checkpoint) {
    SavepointInfo info = checkpoint.savepoint();
    return job(job)
        + "/"
        + (info == null
            ? "checkpoints/" + checkpoint.id().value()
            : SavepointName.directory(info.name(), checkpoint.id()));
  }

  /** Returns the directory of the {@linkplain Journals journals} of 0.7.0 in a job's directory. */
  public static String journals(String jobDirectory) {
    return jobDirectory + "/journals";
  }

  /** Returns the directory in a job's directory that says which checkpoints it has given up. */
  public static String marks(String jobDirectory) {
    return jobDirectory + "/given-up";
  }

  /** Returns the path of a mark. The file is empty, so it cannot be torn or damaged. */
  public static String mark(String jobDirectory, GivenUp ids) {
    return marks(jobDirectory) + "/" + ids.first().value() + "-" + ids.last().value();
  }

  /** Returns the path of a segment of the job. */
  public static String segment(JobId job, SegmentPath segment) {
    return job(job) + "/" + segment.value();
  }

  /** Returns the path under which the metadata is written before the checkpoint is completed. */
  public static String pending(String checkpointDirectory) {
    return metadata(checkpointDirectory) + ".pending";
  }

  /** Returns the final path of the metadata, which a restore reads. */
  public static String metadata(String checkpointDirectory) {
    return checkpointDirectory + "/_metadata";
  }
}
