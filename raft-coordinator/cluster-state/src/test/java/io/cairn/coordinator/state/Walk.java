package io.cairn.coordinator.state;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.codec.LogCodec;
import io.cairn.coordinator.codec.SnapshotCodec;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.protocol.FormatLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** One seeded random walk over the state machine, checked after every event. */
public final class Walk {
  private static final int ROUND_TRIP_EVERY = 500;

  private Walk() {}

  /**
   * Returns the format level at which the walk of a seed begins. Three of four seeds have the
   * newest level, and the others go through the older ones in turn.
   */
  static int levelOf(long seed) {
    int oldest = seed < 0 ? SinceLevel.UPGRADES : FormatLevel.FIRST;
    return seed % 4 != 0
        ? FormatLevel.NEWEST
        : oldest + Math.floorMod(seed / 4, FormatLevel.NEWEST - oldest);
  }

  /**
   * Returns the events of a seed. Walks with a negative seed have upgrades. Every eighth one has
   * frequent checkpoints.
   */
  static RandomEvents source(long seed) {
    RandomEvents source = new RandomEvents(seed, levelOf(seed));
    source = Math.floorMod(seed, 8) == 7 ? source.withFrequentCheckpoints() : source;
    return seed < 0 ? source.withUpgrades() : source;
  }

  /** Throws AssertionError with the seed and the step when an invariant breaks. */
  static ClusterState run(Apply machine, long seed, int events, TransitionLog log) {
    RandomEvents source = source(seed);
    Invariants invariants = new Invariants();
    ClusterState state = ClusterState.empty();
    for (int i = 0; i < events; i++) {
      Event event = source.next(state);
      Batch batch = new Batch(source.elapsed(), 1_000_000 + 2L * i - 9L * (i % 7), List.of(event));
      try {
        Batch read = LogCodec.decode(LogCodec.encode(batch));
        Invariants.require(read.equals(batch), "the batch changed in the log");
        Step step = machine.apply(state, read);
        state = withHiddenBeginnings(state, event, step.next(), invariants);
        invariants.check(state, event, step.outcomes().get(0), step.next());
        log.observe(state, event, step);
        state = step.next();
        if (i % ROUND_TRIP_EVERY == 0) {
          checkRoundTrip(state);
        }
      } catch (RuntimeException | AssertionError broken) {
        throw new AssertionError(
            "seed "
                + seed
                + " at format level "
                + state.members().format()
                + ", event "
                + i
                + " "
                + event
                + ": "
                + broken
                + "; replay with -Dcairn.seed="
                + seed,
            broken);
      }
    }
    checkRoundTrip(state);
    return state;
  }

  /**
   * Many events first begin a reserved checkpoint. The invariants see that as a step of its own.
   */
  private static ClusterState withHiddenBeginnings(
      ClusterState before, Event event, ClusterState after, Invariants invariants) {
    ClusterState state = before;
    for (JobState job : before.jobs().values()) {
      CheckpointId reserved = job.checkpoints().reserved();
      JobState later = after.job(job.id());
      if (!reserved.isNone()
          && !(event instanceof CheckpointEvent.CheckpointBegun)
          && later != null
          && later.checkpoints().reserved().isNone()) {
        Event begun = new CheckpointEvent.CheckpointBegun(job.id(), reserved, 0);
        Step step = StateMachine.apply(state, new Batch(0, state.wallMillis(), List.of(begun)));
        invariants.check(state, begun, step.outcomes().get(0), step.next());
        state = step.next();
      }
    }
    return state;
  }

  /** The events of a walk. */
  public static List<Event> events(long seed, int count) {
    List<Event> events = new ArrayList<>();
    Apply noting =
        (state, batch) -> {
          events.addAll(batch.events());
          return StateMachine.apply(state, batch);
        };
    run(noting, seed, count, new TransitionLog());
    return events;
  }

  /** Decoding recomputes all hashes from scratch, so this checks the incremental hash too. */
  static void checkRoundTrip(ClusterState state) {
    try {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      SnapshotCodec.write(state, out);
      ClusterState read = SnapshotCodec.read(new ByteArrayInputStream(out.toByteArray()));
      Invariants.require(read.stateHash() == state.stateHash(), "the snapshot's hash differs");
      Invariants.require(read.equals(state), "the snapshot's state differs");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
