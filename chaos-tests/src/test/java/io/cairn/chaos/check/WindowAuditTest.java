package io.cairn.chaos.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.chaos.faults.servers.EventWriter.Sent;
import io.cairn.chaos.faults.servers.FaultyServer.Result;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Output with planted faults, which the audit must refuse. */
class WindowAuditTest {
  /** Event 3 reached the broker more than the allowed three seconds after it happened. */
  private static final List<Sent> SENT =
      List.of(
          new Sent(1, "a", 1_100, 1_200),
          new Sent(2, "a", 1_999, 4_999),
          new Sent(3, "a", 2_000, 5_001),
          new Sent(4, "refused-x", 2_500, 2_600));

  private static final Result FIRST = new Result("a", 1_000, 2, 3);
  private static final Result SECOND = new Result("a", 2_000, 1, 3);
  private static final Result REFUSED = new Result("refused-x", 2_000, 1, 4);

  private static WindowAudit audit(Long... late) {
    return new WindowAudit(SENT, List.of(late), Duration.ofSeconds(1), Duration.ofSeconds(3));
  }

  private static Verdict exact(List<Result> results, Result... deadLetters) {
    return audit().exact("postgres", "refused", results, List.of(deadLetters));
  }

  private static void assertFinds(String expected, Verdict verdict) {
    assertEquals(1, verdict.violations().size(), verdict.toString());
    assertTrue(verdict.violations().get(0).contains(expected), verdict.toString());
  }

  @Test
  void exactOutputWithOneDeadLetterHolds() {
    assertEquals(List.of(), exact(List.of(SECOND, FIRST), REFUSED).violations());
    assertEquals(List.of(), audit().punctual().violations());
  }

  @Test
  void aMissingDoubledOrWrongResultIsFound() {
    assertFinds("a result is missing", exact(List.of(FIRST), REFUSED));
    assertFinds("a result is there twice", exact(List.of(FIRST, SECOND, FIRST), REFUSED));
    Result oneEventTwice = new Result("a", 1_000, 2, 2);
    assertFinds("and should be", exact(List.of(oneEventTwice, SECOND), REFUSED));
  }

  @Test
  void aRefusedResultMustBeExactlyOneDeadLetterAndNoOtherMayBeOne() {
    List<Result> good = List.of(FIRST, SECOND);
    assertFinds("a dead letter is missing", exact(good));
    assertFinds("a dead letter is there twice", exact(good, REFUSED, REFUSED));
    assertFinds("a dead letter should not be there", exact(good, REFUSED, FIRST));
  }

  @Test
  void onlyAnEventThatCameAfterItsAllowedDelayMayBeLate() {
    assertEquals(List.of(), audit(3L).punctual().violations());
    assertFinds("was punctual", audit(2L).punctual());
    assertFinds("in the late output twice", audit(3L, 3L).punctual());
    assertFinds("never sent", audit(9L).punctual());
  }

  @Test
  void aLateEventMustNotBeInItsWindowToo() {
    assertFinds(
        "a result should not be there",
        audit(3L).exact("kafka", "refused", List.of(FIRST, SECOND), List.of(REFUSED)));
  }
}
