package io.cairn.agent.uploads;

import io.cairn.protocol.v1.JobView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Holds back the uploads of a checkpoint that stores its acks, until all tasks of the attempt on
 * this agent have their snapshots. They then share one write. Only one thread may use an instance.
 *
 * @param <U> an upload
 */
public final class AckGroups<U> {
  /** Says how many tasks an attempt still has on this agent. */
  public interface Tasks {
    int of(long jobId, long attempt);
  }

  private record Key(long jobId, long attempt, long checkpointId) {
    Key(SnapshotId id) {
      this(id.jobId(), id.attempt(), id.checkpointId());
    }
  }

  private static final class Group<U> {
    final Map<SnapshotId, U> held = new LinkedHashMap<>();

    /** Counts the uploads that have been let go too, because a failover region stopped. */
    int arrived;
  }

  private final Map<Key, Group<U>> groups = new LinkedHashMap<>();
  private final Consumer<Map<SnapshotId, U>> ready;

  /** Nothing is complete before the first view has been taken. */
  private Tasks tasks = (job, attempt) -> Integer.MAX_VALUE;

  /** Creates an instance that passes each complete group to {@code ready}. */
  public AckGroups(Consumer<Map<SnapshotId, U>> ready) {
    this.ready = ready;
  }

  /** Adds an upload, which may complete its group. */
  public void add(SnapshotId id, U upload) {
    Group<U> group = groups.computeIfAbsent(new Key(id), key -> new Group<>());
    group.held.put(id, upload);
    group.arrived++;
    release(new Key(id), group);
  }

  /** Drops an upload if it is held. */
  public void cancel(SnapshotId id) {
    Group<U> group = groups.get(new Key(id));
    if (group != null) {
      group.held.remove(id);
    }
  }

  /**
   * Takes a view, which may have stopped the tasks that a group waits for. Call it after the
   * cancellations.
   */
  public void view(JobView view, Tasks now) {
    tasks = now;
    groups
        .keySet()
        .removeIf(
            key ->
                key.jobId() == view.getJobId()
                    && view.getRunningList().stream()
                        .noneMatch(one -> one.getCheckpointId() == key.checkpointId()));
    new LinkedHashMap<>(groups).forEach(this::release);
  }

  private void release(Key key, Group<U> group) {
    if (!group.held.isEmpty() && group.arrived >= tasks.of(key.jobId(), key.attempt())) {
      Map<SnapshotId, U> all = new LinkedHashMap<>(group.held);
      group.held.clear();
      ready.accept(all);
    }
  }
}
