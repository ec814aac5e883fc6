package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.protocol.FormatLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In the profile {@code simulator}, {@code -Dcairn.seed=N} replays one seed. */
class RandomWalkTest {
  private static final int SEEDS = Boolean.getBoolean("cairn.full") ? 2_000 : 200;
  private static final int EVENTS = 2_000;
  private static final long FIRST_SEED = Long.getLong("cairn.firstSeed", 1);

  @Test
  void everyInvariantHoldsForTheFirstSeedsAndForOneOfEachFormatLevel() {
    TransitionLog log = new TransitionLog();
    for (long seed = -5; seed <= 7; seed++) {
      Walk.run(StateMachine::apply, seed, EVENTS, log);
    }
    for (long seed = 8; seed < 4L * FormatLevel.NEWEST; seed += 4) {
      Walk.run(StateMachine::apply, seed, EVENTS / 4, log);
    }
    assertEquals(FormatLevel.NEWEST, log.levels().size(), "events by level: " + log.levels());
  }

  @Test
  @Tag("simulator")
  void everyInvariantHoldsAfterEveryEventAndEveryTransitionIsReached() {
    TransitionLog log = new TransitionLog();
    Long only = Long.getLong("cairn.seed");
    if (only != null) {
      System.out.println("seed " + only + " begins at format level " + Walk.levelOf(only));
      Walk.run(StateMachine::apply, only, EVENTS, log);
      return;
    }
    long skipped = FIRST_SEED - 1;
    System.out.println(
        "random walk over "
            + SEEDS
            + " seeds after "
            + skipped
            + ", and half as many negative ones");
    LongStream.rangeClosed(-SEEDS / 2, SEEDS)
        .map(seed -> seed + Long.signum(seed) * skipped)
        .parallel()
        .forEach(
            seed -> {
              TransitionLog own = new TransitionLog();
              Walk.run(StateMachine::apply, seed, EVENTS, own);
              log.add(own);
            });
    log.levels().forEach((level, count) -> System.out.println(count + " events at level " + level));
    log.accepted().forEach((event, count) -> System.out.println(count + " accepted " + event));
    log.counts().forEach((transition, count) -> System.out.println(count + " " + transition));
    assertNone(
        log.counts().keySet(), EnteredTransitions.ALL, "transitions that EnteredTransitions lacks");
    Set<String> common = new TreeSet<>(EnteredTransitions.ALL);
    common.removeAll(EnteredTransitions.RARE);
    assertNone(common, log.counts().keySet(), "transitions never reached");
    assertNone(TransitionLog.allEvents(), log.accepted().keySet(), "events never accepted");
    assertEquals(FormatLevel.NEWEST, log.levels().size(), "events by level: " + log.levels());
  }

  /** Asserts that nothing is left of the first set without the second. */
  static void assertNone(Set<String> all, Set<String> except, String what) {
    Set<String> left = new TreeSet<>(all);
    left.removeAll(except);
    assertEquals(Set.of(), left, what);
  }

  @Test
  void theSameSeedGivesTheSameState() {
    long first = Walk.run(StateMachine::apply, 42, 1_000, new TransitionLog()).stateHash();
    long second = Walk.run(StateMachine::apply, 42, 1_000, new TransitionLog()).stateHash();
    assertEquals(first, second);
  }

  /** Wherever a walk has an ack, a run is tried too: with tasks twice, and some that are none. */
  @Test
  void aRunOfAcksDoesWhatItsAcksDoOneAfterTheOther() {
    Random random = new Random(1);
    Set<CheckpointStatus> reached = new TreeSet<>();
    for (int seed = 1; seed <= 20; seed++) {
      Walk.run(
          (state, batch) -> {
            if (!batch.events().isEmpty()
                && batch.events().get(0) instanceof CheckpointEvent.CheckpointComplete ack) {
              compare(state, ack, random.ints(random.nextInt(12), -1, 8).toArray(), reached);
            }
            return StateMachine.apply(state, batch);
          },
          seed,
          EVENTS,
          new TransitionLog());
    }
    assertEquals(Set.of(CheckpointStatus.EXECUTING, CheckpointStatus.COMMITTING), reached);
  }

  private static void compare(
      ClusterState state,
      CheckpointEvent.CheckpointComplete like,
      int[] tasks,
      Set<CheckpointStatus> reached) {
    List<Event> each = new ArrayList<>();
    List<Ack> acks = new ArrayList<>();
    for (int task : tasks) {
      each.add(
          new CheckpointEvent.CheckpointComplete(
              like.job(), like.attempt(), task, like.checkpoint(), like.handle(), like.stats()));
      acks.add(new Ack(task, like.handle(), like.stats()));
    }
    Event run = new CheckpointEvent.AckRun(like.job(), like.attempt(), like.checkpoint(), acks);
    Step alone = StateMachine.apply(state, new Batch(0, 0, each));
    Step together = StateMachine.apply(state, new Batch(0, 0, List.of(run)));
    assertEquals(alone.next(), together.next());
    boolean accepted = together.outcomes().get(0).isAccepted();
    assertEquals(alone.outcomes().stream().anyMatch(Outcome::isAccepted), accepted);
    if (accepted) {
      reached.add(together.next().existing(like.job()).existing(like.checkpoint()).status());
    }
  }
}
