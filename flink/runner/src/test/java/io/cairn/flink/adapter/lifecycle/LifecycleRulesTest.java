package io.cairn.flink.adapter.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.bare.BarrierKind;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.Aborted;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.BarrierArrived;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.Completed;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.Cut;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.InputEnded;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.InputPrepared;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.PartitionEnded;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.Restored;
import io.cairn.flink.adapter.lifecycle.LifecycleEvent.Started;
import io.cairn.flink.adapter.lifecycle.LifecycleState.Origin;
import io.cairn.flink.adapter.lifecycle.LifecycleWalk.Rules;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Walks through the lifecycle at random, and proves with planted bugs that the walk finds faults.
 */
final class LifecycleRulesTest {
  private static final int WALKS = 5_000;

  private static long firstSeed() {
    long seed = Long.getLong("seed", new Random().nextLong(Long.MAX_VALUE / 2));
    System.out.println("seed " + seed);
    return seed;
  }

  private static Set<LifecycleEffect> walk(long first, Rules rules) {
    Set<LifecycleEffect> reached = EnumSet.noneOf(LifecycleEffect.class);
    for (long seed = first; seed < first + WALKS; seed++) {
      reached.addAll(LifecycleWalk.run(seed, rules));
    }
    return reached;
  }

  @Test
  void randomJobsKeepFlinksContractAndReachEveryEffect() {
    assertEquals(
        EnumSet.complementOf(EnumSet.of(LifecycleEffect.REFUSE_BARRIER)),
        walk(firstSeed(), LifecycleRules::apply));
  }

  @Test
  void eventsInAnyOrderNeverTakeASubtaskBack() {
    SplittableRandom random = new SplittableRandom(firstSeed());
    for (int walk = 0; walk < WALKS; walk++) {
      LifecycleState state = LifecycleState.initial(random.nextBoolean(), random.nextInt(2));
      for (int step = 0; step < 40; step++) {
        LifecycleState next = LifecycleRules.apply(state, anyEvent(random)).next();
        assertTrue(next.phase().compareTo(state.phase()) >= 0);
        assertTrue(next.ending().output().compareTo(state.ending().output()) >= 0);
        state = next;
      }
    }
  }

  private static LifecycleEvent anyEvent(SplittableRandom random) {
    long id = random.nextInt(1, 4);
    List<LifecycleEvent> all =
        List.of(
            new Restored(List.of(Origin.values()).get(random.nextInt(4))),
            new Started(),
            new InputEnded(random.nextBoolean()),
            new PartitionEnded(),
            new BarrierArrived(id, List.of(BarrierKind.values()).get(random.nextInt(3))),
            new InputPrepared(random.nextBoolean()),
            new Cut(random.nextBoolean()),
            new Completed(id),
            new Aborted(id));
    return all.get(random.nextInt(all.size()));
  }

  @Test
  void theLastBarrierIsRefusedBeforeTheEndOfData() {
    LifecycleState state = LifecycleState.initial(true, 1);
    for (LifecycleEvent event :
        List.of(
            new Restored(Origin.UNFINISHED),
            new Started(),
            new BarrierArrived(1, BarrierKind.END_OF_INPUT))) {
      state = LifecycleRules.apply(state, event).next();
    }
    assertEquals(
        List.of(LifecycleEffect.REFUSE_BARRIER),
        LifecycleRules.apply(state, new InputPrepared(false)).effects());
  }

  @Test
  void theWalkFindsWrongDecisions() {
    assertFound(
        "the last results are emitted once",
        misreading(InputEnded.class, state -> new InputEnded(false)));
    assertFound(
        "the last results are emitted once",
        misreading(InputEnded.class, state -> new InputEnded(true)));
    assertFound(
        "all output is committed",
        misreading(Completed.class, state -> new Completed(state.barrier().checkpointId())));
    assertFound(
        "only a halted job does not work",
        misreading(Aborted.class, state -> new Aborted(state.barrier().checkpointId())));
    assertFound("a snapshot says how far", misreading(Cut.class, state -> new Cut(true)));
    assertFound("the job ", misreading(InputPrepared.class, state -> new InputPrepared(false)));
    assertFound(
        "the senders' last commits",
        (state, event) ->
            LifecycleRules.apply(LifecycleRules.apply(state, new PartitionEnded()).next(), event));
  }

  @Test
  void theWalkFindsWrongEffects() {
    assertFound(
        "stopped operators run no mail",
        replacing(LifecycleEffect.CLOSE_STOPPED, LifecycleEffect.CLOSE_FINISHED));
    assertFound(
        "a snapshot says how far",
        replacing(LifecycleEffect.SAVE_FINISHED, LifecycleEffect.SAVE_RUNNING));
    assertFound(
        "a finished vertex only commits",
        replacing(LifecycleEffect.OPEN_TO_COMMIT, LifecycleEffect.OPEN));
    assertFound("event time ends", replacing(LifecycleEffect.SEND_MAX_WATERMARK));
    assertFound("all output is committed", replacing(LifecycleEffect.COMMIT));
    assertFound("only a halted source pauses", replacing(LifecycleEffect.PAUSE_INPUT));
    assertFound("a regular barrier is accepted", replacing(LifecycleEffect.DRAIN_INPUT));
  }

  /** Requires that some walk breaks a rule. The seeds are fixed, so the result is too. */
  private static void assertFound(String rule, Rules planted) {
    assertTrue(
        LongStream.range(0, WALKS).anyMatch(seed -> brokenRule(seed, planted).startsWith(rule)),
        "no walk breaks the rule: " + rule);
  }

  private static String brokenRule(long seed, Rules planted) {
    try {
      var unused = LifecycleWalk.run(seed, planted);
      return "";
    } catch (AssertionError e) {
      return e.getMessage();
    }
  }

  private static Rules misreading(
      Class<? extends LifecycleEvent> kind, Function<LifecycleState, LifecycleEvent> wrong) {
    return (state, event) ->
        LifecycleRules.apply(state, kind.isInstance(event) ? wrong.apply(state) : event);
  }

  private static Rules replacing(LifecycleEffect right, LifecycleEffect... wrong) {
    return (state, event) -> {
      LifecycleRules.Step step = LifecycleRules.apply(state, event);
      return new LifecycleRules.Step(
          step.next(),
          step.effects().stream()
              .flatMap(one -> one == right ? Arrays.stream(wrong) : List.of(one).stream())
              .toList());
    };
  }
}
