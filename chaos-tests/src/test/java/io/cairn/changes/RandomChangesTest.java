package io.cairn.changes;

import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the random test in virtual time, and proves with planted bugs that it finds lost records.
 */
@Tag("slow")
class RandomChangesTest {
  private static final int MAX_SEEDS_FOR_A_BUG = 300;

  @Test
  void everyRecordArrivesOnceUnlessTheUserHasAgreedToSomethingElse() throws Exception {
    int seeds = Integer.getInteger("cairn.seeds", Boolean.getBoolean("cairn.full") ? 2_000 : 30);
    assertEquals(
        List.of(),
        VirtualTime.run(
            Map.of(), Long.getLong("cairn.seed", Long.getLong("cairn.firstSeed", 1)), seeds, 1));
  }

  @Test
  void aRollbackThatGivesItselfConsentIsFound() throws Exception {
    assertFindsLoss(
        17,
        "io.cairn.agent.app.LossCheck",
        MemberSubstitution.relaxed().method(named("getRollback")).stub().on(isConstructor()));
  }

  @Test
  void aTaskThatDiscardsRecordsWithNewKeysIsFound() throws Exception {
    assertFindsLoss(
        54,
        "io.cairn.agent.task.RestoredRecords",
        MemberSubstitution.relaxed().method(named("hasKeyedState")).stub().on(named("loss")));
  }

  /** The search begins with a seed that has found the bug before. */
  private static void assertFindsLoss(long firstSeed, String type, AsmVisitorWrapper bug)
      throws Exception {
    String failures =
        VirtualTime.run(Map.of(type, bug), firstSeed, MAX_SEEDS_FOR_A_BUG, 1).toString();
    assertTrue(failures.contains("records are lost"), failures);
  }
}
