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
 * Maps a type to a substitute record that is stored in its place. A substitute is needed if the
 * type's components differ from its stored fields.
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
   * The stored form of the attempts of a job's failover regions.
   *
   * @param whole the attempt of the regions that are not listed, or NONE if all regions started
   *     with the current attempt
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
