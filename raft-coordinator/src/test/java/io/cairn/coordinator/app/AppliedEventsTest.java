package io.cairn.coordinator.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.replication.AppliedListener.Applied;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.Step;
import io.cairn.coordinator.state.Walk;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.process.history.HistoryLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the history tells does not depend on how events were put into batches. */
@Tag("slow")
class AppliedEventsTest {
  private static final int SEEDS = Boolean.getBoolean("cairn.full") ? 60 : 10;
  private static final List<String> NAMES =
      List.of("job", "checkpoint", "agent", "incarnation", "member", "attempt");

  /** What was told of each thing, in order. */
  private final Map<String, List<Object>> told = new TreeMap<>();

  @Test
  void aBatchTellsWhatItsEventsTellAlone() {
    long first = Long.getLong("cairn.firstSeed", 1);
    for (long seed = first; seed < first + SEEDS; seed++) {
      List<Event> events = Walk.events(seed, 1_500);
      AppliedEventsTest alone = new AppliedEventsTest();
      AppliedEventsTest together = new AppliedEventsTest();
      alone.apply(events, new Random(seed), false);
      together.apply(events, new Random(seed), true);
      for (String thing : alone.told.keySet()) {
        assertEquals(alone.told.get(thing), together.told.get(thing), thing + " of seed " + seed);
      }
      assertEquals(alone.told.keySet(), together.told.keySet());
    }
  }

  /** The same events at the same times, one by one or up to 12 of them at once. */
  private void apply(List<Event> events, Random random, boolean atOnce) {
    ClusterState state = ClusterState.empty();
    int from = 0;
    while (from < events.size()) {
      int to = Math.min(events.size(), from + 1 + random.nextInt(12));
      long elapsed = random.nextInt(200);
      List<Event> next = events.subList(from, to);
      if (atOnce) {
        state = apply(state, new Batch(elapsed, 0, next));
      } else {
        for (Event event : next) {
          state = apply(state, new Batch(elapsed, 0, List.of(event)));
          elapsed = 0;
        }
      }
      from = to;
    }
  }

  private ClusterState apply(ClusterState before, Batch batch) {
    Step step = StateMachine.apply(before, batch);
    List<HistoryLine> lines = AppliedEvents.of(new Applied(1, new Term(1), before, batch, step));
    lines.forEach(this::take);
    if (batch.events().size() == 1) {
      assertEquals(moved(before, step.next()), count(lines, "checkpoint"));
    }
    return step.next();
  }

  private static long count(List<HistoryLine> lines, String kind) {
    return lines.stream().filter(line -> line.kind().equals(kind)).count();
  }

  /** Checkpoints that are new or in another state, by looking at each. */
  private static long moved(ClusterState before, ClusterState after) {
    long moved = 0;
    for (JobState job : after.jobs().values()) {
      JobState old = before.job(job.id());
      for (CheckpointState now : job.checkpoints().values()) {
        CheckpointState was = old == null ? null : old.checkpoint(now.id());
        moved += was == null || was.status() != now.status() ? 1 : 0;
      }
    }
    return moved;
  }

  private void take(HistoryLine line) {
    StringBuilder of = new StringBuilder(line.kind());
    NAMES.forEach(name -> of.append(' ').append(line.fields().get(name)));
    List<Object> values = told.computeIfAbsent(of.toString(), key -> new ArrayList<>());
    if (line.fields().get("tasks") instanceof int[] tasks) {
      Arrays.stream(tasks).forEach(values::add);
    } else {
      values.add(line.fields().get("state") + " " + line.fields().get("reason"));
    }
  }
}
