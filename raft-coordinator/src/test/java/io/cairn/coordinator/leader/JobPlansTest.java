package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Pools;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Who is asked what a jar defines, and when. */
class JobPlansTest {
  private static final AgentId ONE = new AgentId("a1");
  private static final AgentId OTHER = new AgentId("a2");
  private static final JobPlans.Answer ANSWER =
      new JobPlans.Answer(List.of("x.Job"), "", "", List.of(), "");

  private final AtomicLong nanos = new AtomicLong();
  private final JobPlans plans = new JobPlans(nanos::get);

  private CompletableFuture<JobPlans.Answer> ask() {
    return plans.ask(Pools.DEFAULT, "0".repeat(64), List.of(), "", Map.of()).orElseThrow();
  }

  @Test
  void anAgentIsAskedOnceAndItsAnswerCounts() {
    CompletableFuture<JobPlans.Answer> answer = ask();
    assertTrue(plans.next(OTHER, "reports").isEmpty(), "only its pool may load the code");
    List<JobPlans.Question> questions = plans.next(ONE, Pools.DEFAULT);
    assertEquals(1, questions.size());
    assertTrue(plans.next(ONE, Pools.DEFAULT).isEmpty());
    assertTrue(plans.next(OTHER, Pools.DEFAULT).isEmpty(), "one at a time");
    plans.answered(questions.get(0).number(), ANSWER);
    assertEquals(ANSWER, answer.join());
    plans.answered(questions.get(0).number(), ANSWER); // once more, after a lost confirmation
  }

  @Test
  void whenOneIsSilentTheNextIsAsked() {
    CompletableFuture<JobPlans.Answer> answer = ask();
    assertFalse(plans.next(ONE, Pools.DEFAULT).isEmpty());
    nanos.addAndGet(JobPlans.TURN_NANOS + 1);
    assertTrue(plans.next(ONE, Pools.DEFAULT).isEmpty(), "it had its turn");
    assertFalse(plans.next(OTHER, Pools.DEFAULT).isEmpty());
    assertFalse(answer.isDone());
  }

  @Test
  void noMoreThanTheBoundAreOpen() {
    CompletableFuture<JobPlans.Answer> first = ask();
    for (int i = 1; i < JobPlans.MOST; i++) {
      var unused = ask();
    }
    assertTrue(plans.ask(Pools.DEFAULT, "0".repeat(64), List.of(), "", Map.of()).isEmpty());
    first.cancel(false); // whoever asked is gone
    assertTrue(plans.ask(Pools.DEFAULT, "0".repeat(64), List.of(), "", Map.of()).isPresent());
  }
}
