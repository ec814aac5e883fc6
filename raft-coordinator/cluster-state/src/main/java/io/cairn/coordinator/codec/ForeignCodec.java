package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts a checkpoint that another cluster took to and from its stored form, which the Raft log
 * and Raft snapshots use. The checkpoint has one handle per task, and each handle lists the files
 * that hold the task's snapshot. The handles are stored as an {@code AckRun}, because that encoding
 * writes each file's path only once.
 */
final class ForeignCodec {
  private ForeignCodec() {}

  /** The stored form. */
  record Stored(
      @Field(1) String store,
      @Field(2) String directory,
      @Field(3) String clusterId,
      @Field({4, 5}) CounterFloors floors,
      @Field(6) CheckpointEvent.AckRun handles) {}

  static Stored stored(ForeignCheckpoint from) {
    List<Ack> acks = new ArrayList<>();
    from.handles().forEach(handle -> acks.add(new Ack(acks.size(), handle, SnapshotStats.NONE)));
    CheckpointEvent.AckRun run =
        new CheckpointEvent.AckRun(from.job(), from.attempt(), from.checkpoint(), acks);
    return new Stored(from.store(), from.directory(), from.clusterId(), from.floors(), run);
  }

  static ForeignCheckpoint read(Stored stored) {
    CheckpointEvent.AckRun run = stored.handles();
    List<SnapshotHandle> handles = new ArrayList<>();
    for (Ack ack : run.acks()) {
      if (ack.task() != handles.size()) {
        throw new IllegalArgumentException("the handles are not in the order of the tasks");
      }
      handles.add(ack.handle());
    }
    return new ForeignCheckpoint(
        stored.store(),
        stored.directory(),
        stored.clusterId(),
        run.job(),
        run.checkpoint(),
        run.attempt(),
        stored.floors(),
        handles);
  }
}
