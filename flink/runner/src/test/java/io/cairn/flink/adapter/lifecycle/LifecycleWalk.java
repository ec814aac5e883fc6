package io.cairn.flink.adapter.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Origin;
import io.cairn.flink.adapter.lifecycle.ModelSubtask.Saved;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Plays a random job around one subtask: records, the ends of its channels, and overlapping
 * checkpoints that complete or abort. Each walk ends with a stop or with the job's last checkpoint.
 */
final class LifecycleWalk {
  private final SplittableRandom random;
  private final Rules rules;
  private final boolean takesCheckpoints;
  private final int channels;
  private final ModelSubtask model;
  private final NavigableSet<Long> running = new TreeSet<>();
  private final Set<LifecycleEffect> reached = EnumSet.noneOf(LifecycleEffect.class);
  private LifecycleState state;

  /** The running checkpoint at which the job is to halt, or 0. */
  private long haltsAt;

  /** The real rules, or rules with a planted bug. */
  interface Rules {
    LifecycleRules.Step apply(LifecycleState state, LifecycleEvent event);
  }

  private LifecycleWalk(SplittableRandom random, Rules rules, Origin origin) {
    this.random = random;
    this.rules = rules;
    takesCheckpoints = random.nextInt(4) > 0;
    channels = random.nextInt(3);
    model = new ModelSubtask(takesCheckpoints, origin, channels);
    state = LifecycleState.initial(takesCheckpoints, channels);
  }

  /** Walks, and returns the effects that have occurred. */
  static Set<LifecycleEffect> run(long seed, Rules rules) {
    SplittableRandom random = new SplittableRandom(seed);
    Origin origin = List.of(Origin.values()).get(random.nextInt(Origin.values().length));
    LifecycleWalk walk = new LifecycleWalk(random, rules, origin);
    walk.on(new LifecycleEvent.Restored(origin));
    // The senders may have started earlier.
    while (walk.channels > 0 && random.nextBoolean()) {
      walk.input();
    }
    assertFalse(walk.state.works(), "nothing is read before the job starts");
    walk.on(new LifecycleEvent.Started());
    for (int left = random.nextInt(30); left > 0; left--) {
      walk.step();
    }
    walk.end();
    return walk.reached;
  }

  private void on(LifecycleEvent event) {
    LifecycleRules.Step step = rules.apply(state, event);
    state = step.next();
    reached.addAll(step.effects());
    step.effects().forEach(effect -> model.perform(effect, event.checkpointId()));
  }

  private void step() {
    switch (random.nextInt(6)) {
      case 0 -> barrier(BarrierKind.CONTINUE, random.nextInt(4) == 0, random.nextInt(5) == 0);
      case 1 -> barrier(BarrierKind.SUSPEND, random.nextBoolean(), random.nextInt(5) == 0);
      case 2, 3 -> decideOldest();
      default -> input();
    }
    assertEquals(model.open && haltsAt == 0, state.works(), "only a halted job does not work");
    assertTrue(!model.open || model.paused == (haltsAt != 0), "only a halted source pauses");
    assertEquals(model.inputEnded, model.reportedEnd, "the end of the input is reported");
  }

  private void input() {
    if (haltsAt != 0) {
      return;
    }
    if (model.inputEnded && model.openPartitions > 0) {
      endPartition();
    } else if (model.inputEnded || random.nextInt(3) == 0) {
      endInput();
    } else {
      model.process();
    }
  }

  private void endInput() {
    model.inputEnded = true;
    on(new LifecycleEvent.InputEnded(model.isUnchanged()));
  }

  private void endPartition() {
    model.openPartitions--;
    on(new LifecycleEvent.PartitionEnded());
  }

  private void barrier(BarrierKind kind, boolean savepoint, boolean aborted) {
    // The notice that a halt was given up may arrive after the next barrier.
    long givenUp = haltsAt;
    long id = ++model.barrier;
    on(new LifecycleEvent.BarrierArrived(id, kind));
    if (model.inputEnded) {
      endInput();
    }
    on(new LifecycleEvent.InputPrepared(savepoint && !aborted));
    boolean holdsState = !aborted && (takesCheckpoints || savepoint);
    on(new LifecycleEvent.Cut(holdsState));
    assertEquals(
        holdsState ? expectedState(kind) : Saved.NOTHING,
        model.snapshots.get(id),
        "a snapshot says how far the operators are");
    assertFalse(holdsState && model.open && model.sentEndOfPartition, "ended operators close");
    running.add(id);
    haltsAt = kind == BarrierKind.SUSPEND ? id : 0;
    if (givenUp != 0) {
      abort(givenUp);
    }
    if (aborted || (savepoint && kind == BarrierKind.CONTINUE)) {
      abort(id);
    }
  }

  private Saved expectedState(BarrierKind kind) {
    if (!model.open) {
      return Saved.CLOSED;
    }
    return model.sentEndOfData && kind != BarrierKind.END_OF_INPUT ? Saved.FINISHED : Saved.RUNNING;
  }

  private void decideOldest() {
    Long id = running.pollFirst();
    if (id != null && (id == haltsAt || random.nextInt(3) == 0)) {
      abort(id);
    } else if (id != null && random.nextInt(5) > 0) { // A notice may be skipped.
      on(new LifecycleEvent.Completed(id));
    }
  }

  private void abort(long id) {
    running.remove(id);
    haltsAt = id == haltsAt ? 0 : haltsAt;
    on(new LifecycleEvent.Aborted(id));
  }

  private void end() {
    if (random.nextBoolean()) {
      barrier(BarrierKind.SUSPEND, true, false);
    } else {
      if (channels > 0) {
        endInput();
      }
      while (random.nextBoolean()) {
        barrier(BarrierKind.END_OF_INPUT, false, true);
      }
      barrier(BarrierKind.END_OF_INPUT, false, false);
    }
    while (model.openPartitions > 0 && random.nextBoolean()) {
      endPartition();
    }
    on(new LifecycleEvent.Completed(model.barrier));
    while (model.openPartitions > 0) {
      assertEquals(!model.open, state.isSettled(), "the job waits for open operators");
      endPartition();
    }
    assertTrue(
        state.isSettled() && model.reportedClosed && model.sentEndOfPartition, "the job ends");
  }
}
