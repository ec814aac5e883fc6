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
 * Maps a type to a substitute record that is stored in its place. It is needed if the type's
 * components differ from its stored fields.
 *
 * @param type the substitute's type
 * @param to converts a value to its substitute
 * @param from converts a substitute back to the value
 */
record StandIn(Class<?> type, Function<Object, Object> to, Function<Object, Object> from) {
  private static final StandIn PARTS =
      new StandIn(
          Parts.class, parts -> Parts.of((RegionAttempts) parts), parts -> ((Parts) parts).read());
  private static final StandIn FOREIGN =
      new StandIn(
          ForeignCodec.Stored.class,
          checkpoint -> ForeignCodec.stored((ForeignCheckpoint) checkpoint),
          stored -> ForeignCodec.read((ForeignCodec.Stored) stored));

  /** Returns the substitute for a type, or null if the type is stored directly. */
  static @Nullable StandIn of(Class<?> type) {
    if (type == RegionAttempts.class) {
      return PARTS;
    }
    return type == ForeignCheckpoint.class ? FOREIGN : null;
  }

  /**
   * The stored form of the attempts of a job's failover regions.
   *
   * @param whole the attempt of the regions that are not listed, or NONE if all regions started
   *     with the current attempt
   */
  record Parts(@Field(11) Attempt whole, @Field(12) List<Part> apart) {
    record Part(@Field(1) int part, @Field(2) Attempt attempt, @Field(3) boolean down) {}

    static Parts of(RegionAttempts parts) {
      List<Part> apart = new ArrayList<>();
      parts
          .apart()
          .forEach((number, part) -> apart.add(new Part(number, part.attempt(), part.down())));
      return new Parts(parts.isWhole() ? Attempt.NONE : parts.whole(), apart);
    }

    RegionAttempts read() {
      TreePMap<Integer, RegionAttempts.Part> parts = TreePMap.empty();
      for (Part part : apart) {
        parts = parts.plus(part.part(), new RegionAttempts.Part(part.attempt(), part.down()));
      }
      return new RegionAttempts(whole, parts);
    }
  }
}
