package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.snapshot.SegmentSet;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.HashedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The state of the protocol: the checkpoints of one job, and their files. Only a {@link Command}
 * changes it, and a change takes O(log n).
 *
 * @param lastId the newest id that was allocated
 * @param newestCompleted the checkpoint that a restart restores, and up to which the sinks commit
 * @param all every checkpoint that has not been forgotten; nearly all of them are DISCARDED
 * @param live the few that are not DISCARDED, so that they can be found without a scan
 */
public record JobCheckpoints(
    CheckpointId lastId,
    CheckpointId newestCompleted,
    HashedMap<CheckpointId, CheckpointState> all,
    TreePMap<CheckpointId, CheckpointState> live,
    JobFiles files) {
  /** The state of a new job. */
  public static final JobCheckpoints EMPTY = of(CheckpointId.NONE, CheckpointId.NONE);

  static JobCheckpoints of(CheckpointId lastId, CheckpointId newestCompleted) {
    return new JobCheckpoints(
        lastId, newestCompleted, HashedMap.empty(), TreePMap.empty(), JobFiles.EMPTY);
  }

  /** Rebuilds a state that was stored. Only the reader of such a state may call this. */
  public static JobCheckpoints restored(
      CheckpointId lastId,
      CheckpointId newestCompleted,
      Iterable<CheckpointState> checkpoints,
      SegmentSet condemned,
      SegmentSet missing) {
    JobCheckpoints state = of(lastId, newestCompleted);
    for (CheckpointState checkpoint : checkpoints) {
      state = state.with(checkpoint);
    }
    return state.withFiles(new JobFiles(JobFiles.of(state.values()).holders(), condemned, missing));
  }

  /** Returns the checkpoint, or null if it never existed or has been forgotten. */
  public @Nullable CheckpointState get(CheckpointId id) {
    return all.get(id);
  }

  /** Returns the checkpoint, which must exist. */
  public CheckpointState existing(CheckpointId id) {
    return Objects.requireNonNull(all.get(id));
  }

  /** Returns whether the checkpoint is COMPLETED now. */
  public boolean isCompleted(CheckpointId id) {
    CheckpointState checkpoint = get(id);
    return checkpoint != null && checkpoint.status() == CheckpointStatus.COMPLETED;
  }

  /**
   * Returns the id that is <em>reserved</em> for the next checkpoint, or NONE. The agents may take
   * that checkpoint before the log has a request for it. It is PERIODIC, stores its acks, and
   * continues the last one, which has completed from its segments.
   */
  public CheckpointId reserved() {
    CheckpointState last = get(lastId);
    return last != null && last.completedInSegments() ? lastId.next() : CheckpointId.NONE;
  }

  /** Returns whether an unfinished checkpoint or its base has missing files. */
  public boolean isDoomed(CheckpointState open) {
    CheckpointState base = get(open.base());
    return files.lacks(open.segments()) || (base != null && files.lacks(base.segments()));
  }

  /** Returns all checkpoints, oldest first. */
  public Iterable<CheckpointState> values() {
    return all.values();
  }

  /** Returns the checkpoints with a greater id, oldest first. */
  public Iterable<CheckpointState> since(CheckpointId id) {
    return all.entries().tailMap(id, false).values();
  }

  /** Returns the checkpoints that are REQUESTING, EXECUTING or COMMITTING, oldest first. */
  public List<CheckpointState> unfinished() {
    return select(each -> each.status().isUnfinished());
  }

  /** Returns the COMPLETED checkpoints, including savepoints, oldest first. */
  public List<CheckpointState> completed() {
    return select(each -> each.status() == CheckpointStatus.COMPLETED);
  }

  /** Returns the COMPLETED checkpoints that are not savepoints, oldest first. */
  public List<CheckpointState> retained() {
    return select(
        each -> each.status() == CheckpointStatus.COMPLETED && !each.kind().isSavepoint());
  }

  /** Returns the checkpoints whose metadata the leader is to delete, oldest first. */
  public List<CheckpointState> discardable() {
    return select(each -> each.status().isDiscardable());
  }

  private List<CheckpointState> select(Predicate<CheckpointState> wanted) {
    List<CheckpointState> found = new ArrayList<>();
    for (CheckpointState checkpoint : live.values()) {
      if (wanted.test(checkpoint)) {
        found.add(checkpoint);
      }
    }
    return found;
  }

  JobCheckpoints with(CheckpointState checkpoint) {
    CheckpointId id = checkpoint.id();
    boolean gone = checkpoint.status() == CheckpointStatus.DISCARDED;
    TreePMap<CheckpointId, CheckpointState> now = gone ? live.minus(id) : live.plus(id, checkpoint);
    return new JobCheckpoints(lastId, newestCompleted, all.plus(id, checkpoint), now, files);
  }

  JobCheckpoints without(CheckpointId id) {
    return new JobCheckpoints(lastId, newestCompleted, all.minus(id), live.minus(id), files);
  }

  JobCheckpoints withLastId(CheckpointId id) {
    return new JobCheckpoints(id, newestCompleted, all, live, files);
  }

  JobCheckpoints withNewestCompleted(CheckpointId id) {
    return new JobCheckpoints(lastId, id, all, live, files);
  }

  JobCheckpoints withFiles(JobFiles now) {
    return new JobCheckpoints(lastId, newestCompleted, all, live, now);
  }
}
