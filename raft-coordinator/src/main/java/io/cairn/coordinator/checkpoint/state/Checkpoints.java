package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.CheckpointId;
import io.cairn.coordinator.checkpoint.value.HashedMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The checkpoints of a job by id. Nearly all of them have the status DISCARDED: their files are
 * deleted, and they are kept only as history. The few remaining ones have their own index, so that
 * they can be found without a scan. This class is immutable, and a change takes O(log n).
 *
 * @param all every checkpoint
 * @param live the checkpoints that are not DISCARDED
 */
public record Checkpoints(
    HashedMap<CheckpointId, CheckpointState> all, TreePMap<CheckpointId, CheckpointState> live) {
  /** The empty collection. */
  public static final Checkpoints EMPTY = new Checkpoints(HashedMap.empty(), TreePMap.empty());

  /** Returns the checkpoint with this id, or null if there is none. */
  public @Nullable CheckpointState get(CheckpointId id) {
    return all.get(id);
  }

  /** Returns a copy with this checkpoint, which replaces any with the same id. */
  public Checkpoints plus(CheckpointState checkpoint) {
    CheckpointId id = checkpoint.id();
    return new Checkpoints(
        all.plus(id, checkpoint),
        checkpoint.status() == CheckpointStatus.DISCARDED
            ? live.minus(id)
            : live.plus(id, checkpoint));
  }

  /** Returns a copy without the checkpoint that has this id. */
  public Checkpoints minus(CheckpointId id) {
    return new Checkpoints(all.minus(id), live.minus(id));
  }

  /** Returns the number of checkpoints. */
  public int size() {
    return all.size();
  }

  /** Returns whether there is a checkpoint with this id. */
  public boolean contains(CheckpointId id) {
    return all.contains(id);
  }

  /** Returns all checkpoints, oldest first. */
  public Iterable<CheckpointState> values() {
    return all.values();
  }

  /** Returns all checkpoints, newest first. */
  public Iterable<CheckpointState> descendingValues() {
    return all.descendingValues();
  }

  /** Returns the checkpoints with a greater id, oldest first. */
  public Iterable<CheckpointState> since(CheckpointId id) {
    return all.entries().tailMap(id, false).values();
  }

  /** Returns the sum of the hashes of all checkpoints. */
  public long sum(boolean withTexts) {
    return all.sum(withTexts);
  }
}
