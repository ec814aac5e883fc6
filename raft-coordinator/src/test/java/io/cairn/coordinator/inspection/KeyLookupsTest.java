package io.cairn.coordinator.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.state.value.AgentId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class KeyLookupsTest {
  private static final AgentId A1 = new AgentId("a1");
  private static final AgentId A2 = new AgentId("a2");
  private static final KeyLookups.Question QUESTION =
      new KeyLookups.Question("jobs/1", List.of(), 8, "out", "k");
  private static final KeyLookups.Answer ANSWER = new KeyLookups.Answer("{}", "", "");

  private long nanos;
  private final KeyLookups lookups = new KeyLookups(() -> nanos);

  @Test
  void anotherAgentIsAskedWhenTheFirstDoesNotAnswer() {
    CompletableFuture<KeyLookups.Answer> answer = lookups.ask(QUESTION).orElseThrow();
    long number = lookups.next(A1).orElseThrow().number();
    assertTrue(lookups.next(A2).isEmpty());
    lookups.answered(number, A2, ANSWER);
    assertFalse(answer.isDone(), "a2 was not asked");
    nanos += KeyLookups.TURN_NANOS + 1;
    assertTrue(lookups.next(A1).isEmpty());
    assertEquals(number, lookups.next(A2).orElseThrow().number());
    lookups.answered(number, A2, ANSWER);
    assertEquals(ANSWER, answer.getNow(null));
  }

  @Test
  void onlySoManyWaitAndNoneOutlivesTheLeader() {
    CompletableFuture<KeyLookups.Answer> first = lookups.ask(QUESTION).orElseThrow();
    for (int i = 1; i <= KeyLookups.MAX_OPEN; i++) {
      assertEquals(i < KeyLookups.MAX_OPEN, lookups.ask(QUESTION).isPresent());
    }
    lookups.clear();
    assertTrue(first.isCompletedExceptionally());
    assertTrue(lookups.next(A1).isEmpty());
  }
}
