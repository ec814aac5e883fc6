package io.cairn.coordinator.codec;

import io.cairn.coordinator.checkpoint.graph.RegionAttempts;
import io.cairn.coordinator.checkpoint.state.ForeignCheckpoint;
import io.cairn.coordinator.checkpoint.value.Attempt;
import io.cairn.coordinator.checkpoint.value.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Maps a type to a Java record that is stored in its place, called its substitute. A substitute is
 * needed if the fields that the type has in memory differ from the fields that must be stored.
 *
 * @param type the substitute's type
 * @param to converts a value to its substitute
 * @param from converts a substitute back to the value
 */
record StandIn(Class<?> type, Function<Object, Object> to, Function<Object, Object> from) {
  private static final StandIn REGIONS =
      new StandIn(
          Regions.class,
          regions -> Regions.of((RegionAttempts) regions),
          regions -> ((Regions) regions).read());
  private static final StandIn FOREIGN =
      new StandIn(
          ForeignCodec.Stored.class,
          checkpoint -> ForeignCodec.stored((ForeignCheckpoint) checkpoint),
          stored -> ForeignCodec.read((ForeignCodec.Stored) stored));

  /** Returns the substitute for a type, or null if the type is stored directly. */
  static @Nullable StandIn of(Class<?> type) {
    if (type == RegionAttempts.class) {
      return REGIONS;
    }
    return type == ForeignCheckpoint.class ? FOREIGN : null;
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
