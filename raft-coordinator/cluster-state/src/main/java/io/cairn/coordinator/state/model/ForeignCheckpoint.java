package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.Text;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A checkpoint that another cluster took, and from which a job in this cluster starts. Until the
 * job has completed a checkpoint of its own, every restart restores this one. This checkpoint's
 * files belong to the other cluster, and are only read.
 *
 * @param store the absolute URI of the root of the blob store that holds it
 * @param directory a directory below that root. The file paths in the handles are relative to this
 *     directory
 * @param clusterId the id of the cluster that took it
 * @param job the job's id in that cluster
 * @param checkpoint the checkpoint's id
 * @param attempt the number of the job's deployment that took it
 * @param floors the newest ids that the other cluster had allocated. This cluster allocates its ids
 *     above them
 * @param handles where each task's snapshot is stored, in task order. The list is emptied once the
 *     job has a checkpoint of its own
 */
public record ForeignCheckpoint(
    String store,
    String directory,
    String clusterId,
    JobId job,
    CheckpointId checkpoint,
    Attempt attempt,
    CounterFloors floors,
    List<SnapshotHandle> handles) {
  /**
   * The largest accepted id. A cluster that allocates a thousand ids a second needs 30 years to
   * reach it.
   */
  static final long MAX_FLOOR = 1_000_000_000_000L;

  private static final int MAX_PLACE_LENGTH = 4_096;

  private static final Pattern ABSOLUTE = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]*:/\\S*");

  /** Checks the bounds. */
  public ForeignCheckpoint {
    handles = List.copyOf(handles);
    if (store.length() + directory.length() > MAX_PLACE_LENGTH
        || !ABSOLUTE.matcher(store).matches()
        || directory.isEmpty()) {
      throw new IllegalArgumentException(
          "a checkpoint lies in a directory below an absolute URI, not in '"
              + Text.cut(directory, 64)
              + "' below '"
              + Text.cut(store, 64)
              + "'");
    }
    Text.name("cluster id", clusterId);
    atMost(MAX_FLOOR, floors.job(), floors.incarnation(), checkpoint.value(), attempt.value());
  }

  private static void atMost(long limit, long... values) {
    for (long value : values) {
      if (value < 0 || value > limit) {
        throw new IllegalArgumentException("a counter of " + value + "; at most " + limit);
      }
    }
  }

  ForeignCheckpoint withoutHandles() {
    return new ForeignCheckpoint(
        store, directory, clusterId, job, checkpoint, attempt, floors, List.of());
  }

  void addTo(Hash64 hash) {
    hash.add("foreign").add(store).add(directory).add(clusterId).add(job.value());
    hash.add(checkpoint.value()).add(attempt.value());
    hash.add(floors.job()).add(floors.incarnation());
    for (SnapshotHandle handle : handles) {
      handle.addTo(hash);
    }
    hash.add(handles.size());
  }
}
