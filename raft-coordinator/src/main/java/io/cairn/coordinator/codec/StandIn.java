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
 * A record that is written in the place of another, whose form is not that of its fields. Pure.
 *
 * @param type of the record that is written
 * @param to the written one
 * @param from the written one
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

  /** That of a type; null: it is written itself. */
  static @Nullable StandIn of(Class<?> type) {
    if (type == RegionAttempts.class) {
      return PARTS;
    }
    return type == ForeignCheckpoint.class ? FOREIGN : null;
  }

  /**
   * The parts of an attempt.
   *
   * @param whole NONE: all began with the attempt itself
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
