package io.cairn.coordinator.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.checkpoint.event.AgentEvent;
import io.cairn.coordinator.checkpoint.event.Batch;
import io.cairn.coordinator.checkpoint.event.CheckpointEvent;
import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.event.HealthEvent;
import io.cairn.coordinator.checkpoint.event.JobEvent;
import io.cairn.coordinator.checkpoint.event.VersionEvent;
import io.cairn.coordinator.checkpoint.snapshot.Ack;
import io.cairn.coordinator.checkpoint.state.CheckpointStatus;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** In the profile {@code simulator}, {@code -Dcairn.seed=N} replays one seed. */
class RandomWalkTest {
  private static final int SEEDS = Boolean.getBoolean("cairn.full") ? 3_000 : 300;
  private static final int EVENTS = 2_000;
  private static final long FIRST_SEED = Long.getLong("cairn.firstSeed", 1);

  @Test
  void everyInvariantHoldsForTheFirstSeeds() {
    for (long seed = -5; seed <= 15; seed++) {
      Walk.run(StateMachine::apply, seed, EVENTS, new TransitionLog());
    }
  }

  @Test
  @Tag("simulator")
  void everyInvariantHoldsAfterEveryEventAndEveryTransitionIsReached() {
    TransitionLog log = new TransitionLog();
    Long only = Long.getLong("cairn.seed");
    if (only != null) {
      Walk.run(StateMachine::apply, only, EVENTS, log);
      return;
    }
    long skipped = FIRST_SEED - 1;
    System.out.println(
        "random walk over "
            + SEEDS
            + " seeds after "
            + skipped
            + ", and a third as many negative ones");
    LongStream.rangeClosed(-SEEDS / 3, SEEDS)
        .map(seed -> seed + Long.signum(seed) * skipped)
        .parallel()
        .forEach(
            seed -> {
              TransitionLog own = new TransitionLog();
              Walk.run(StateMachine::apply, seed, EVENTS, own);
              log.add(own);
            });
    log.counts().forEach((transition, count) -> System.out.println(count + " " + transition));
    Set<String> missing = new TreeSet<>(EnteredTransitions.ALL);
    missing.removeAll(log.counts().keySet());
    assertEquals(
        Set.of(), missing, "transitions of docs/internals/state-machines.md never reached");
    Set<String> unknown = new TreeSet<>(log.counts().keySet());
    unknown.removeAll(EnteredTransitions.ALL);
    assertEquals(
        Set.of(), unknown, "transitions that docs/internals/state-machines.md does not have");
  }

  @Test
  @Tag("simulator")
  void everyInvariantHoldsAtTheNewestFormatLevelWithProbationsAndRollbacks() {
    Long only = Long.getLong("cairn.seed");
    if (only != null) {
      walkAtNewestLevel(StateMachine::apply, only);
      return;
    }
    Set<Class<?>> accepted = new HashSet<>();
    Apply noting =
        (state, batch) -> {
          Step step = StateMachine.apply(state, batch);
          if (step.outcomes().get(0).isAccepted()) {
            accepted.add(batch.events().get(0).getClass());
          }
          return step;
        };
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS / 6; seed++) {
      walkAtNewestLevel(noting, seed);
    }
    Set<Class<?>> missing = new HashSet<>(Set.of(VersionEvent.class.getPermittedSubclasses()));
    missing.addAll(
        Set.of(
            CheckpointEvent.CheckpointsDeleted.class,
            JobEvent.JobHeld.class,
            AgentEvent.AgentKilled.class));
    missing.addAll(Set.of(HealthEvent.class.getPermittedSubclasses()));
    missing.removeAll(accepted);
    assertEquals(Set.of(), missing, "events that were never accepted");
  }

  private static void walkAtNewestLevel(Apply machine, long seed) {
    Walk.run(machine, new RandomEvents(seed).atNewestLevel(), seed, EVENTS, new TransitionLog());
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
