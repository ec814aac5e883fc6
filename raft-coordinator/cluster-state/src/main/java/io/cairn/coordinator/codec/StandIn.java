package io.cairn.coordinator.codec;

import io.cairn.coordinator.codec.ProtocolRecords.Cause;
import io.cairn.coordinator.codec.ProtocolRecords.Checkpoint;
import io.cairn.coordinator.codec.ProtocolRecords.Handle;
import io.cairn.coordinator.codec.ProtocolRecords.Ids;
import io.cairn.coordinator.codec.ProtocolRecords.Progress;
import io.cairn.coordinator.codec.ProtocolRecords.Stamp;
import io.cairn.coordinator.codec.ProtocolRecords.Stats;
import io.cairn.coordinator.codec.ProtocolRecords.Tally;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.CheckpointTally;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.snapshot.TaskProgress;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.graph.RegionAttempts;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.value.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Maps a type to a Java record that is stored in its place, called its substitute. A substitute is
 * needed if the fields that the type has in memory differ from the fields that must be stored, or
 * if the type belongs to the checkpoint protocol, which knows no field numbers.
 *
 * @param type the substitute's type
 * @param to converts a value to its substitute
 * @param from converts a substitute back to the value
 */
record StandIn(Class<?> type, Function<Object, Object> to, Function<Object, Object> from) {
  private static final Map<Class<?>, StandIn> ALL =
      Map.ofEntries(
          entry(RegionAttempts.class, Regions.class, Regions::of, Regions::read),
          entry(
              ForeignCheckpoint.class,
              ForeignCodec.Stored.class,
              ForeignCodec::stored,
              ForeignCodec::read),
          entry(JobCheckpoints.class, Ids.class, Ids::of, Ids::read),
          entry(CheckpointState.class, Checkpoint.class, Checkpoint::of, Checkpoint::read),
          entry(AbortCause.class, Cause.class, Cause::of, Cause::read),
          entry(CheckpointTally.class, Tally.class, Tally::of, Tally::read),
          entry(MetadataStamp.class, Stamp.class, Stamp::of, Stamp::read),
          entry(TaskProgress.class, Progress.class, Progress::of, Progress::read),
          entry(SnapshotHandle.class, Handle.class, Handle::of, Handle::read),
          entry(SnapshotStats.class, Stats.class, Stats::of, Stats::read));

  private static <V, S> Map.Entry<Class<?>, StandIn> entry(
      Class<V> of, Class<S> type, Function<V, S> to, Function<S, V> from) {
    return Map.entry(
        of,
        new StandIn(
            type, value -> to.apply(of.cast(value)), stored -> from.apply(type.cast(stored))));
  }

  /** Returns the substitute for a type, or null if the type is stored directly. */
  static @Nullable StandIn of(Class<?> type) {
    return ALL.get(type);
  }

  /** Returns the type that declares the field numbers of this one. */
  static Class<?> storedType(Class<?> type) {
    StandIn other = of(type);
    return other == null ? type : other.type;
  }

  /** Returns the value's substitute, or else the value itself. */
  static Object stored(Object value) {
    StandIn other = of(value.getClass());
    return other == null ? value : other.to.apply(value);
  }

  /**
   * The substitute for {@link RegionAttempts}, which records the deployment (the attempt) in which
   * each failover region of a job last started.
   *
   * @param whole the attempt of the regions that are not listed in {@code apart}, or NONE if all
   *     regions started with the current attempt
   */
  record Regions(@Field(11) Attempt whole, @Field(12) List<Region> apart) {
    record Region(@Field(1) int region, @Field(2) Attempt attempt, @Field(3) boolean down) {}

    static Regions of(RegionAttempts regions) {
      List<Region> apart = new ArrayList<>();
      regions
          .apart()
          .forEach(
              (number, region) -> apart.add(new Region(number, region.attempt(), region.down())));
      return new Regions(regions.isWhole() ? Attempt.NONE : regions.whole(), apart);
    }

    RegionAttempts read() {
      TreePMap<Integer, RegionAttempts.Region> regions = TreePMap.empty();
      for (Region region : apart) {
        regions =
            regions.plus(
                region.region(), new RegionAttempts.Region(region.attempt(), region.down()));
      }
      return new RegionAttempts(whole, regions);
    }
  }
}
