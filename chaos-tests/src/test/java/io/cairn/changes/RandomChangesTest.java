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
 * Runs the random test in virtual time, and proves with planted bugs that it finds lost and
 * reordered records.
 */
@Tag("slow")
class RandomChangesTest {
  private static final int MAX_SEEDS_FOR_A_BUG = 300;

  @Test
  void everyRecordArrivesOnceUnlessTheUserHasAgreedToSomethingElse() throws Exception {
    assertPasses(false, Boolean.getBoolean("cairn.full") ? 2_000 : 30);
  }

  @Test
  void anUpsertSinkGetsTheRecordsOfEachKeyInTheirOrder() throws Exception {
    assertPasses(true, Boolean.getBoolean("cairn.full") ? 300 : 6);
  }

  private static void assertPasses(boolean upserts, int usualSeeds) throws Exception {
    long first = Long.getLong("cairn.seed", Long.getLong("cairn.firstSeed", 1));
    int seeds = Integer.getInteger("cairn.seeds", usualSeeds);
    assertEquals(List.of(), VirtualTime.run(Map.of(), upserts, first, seeds, 1));
  }

  @Test
  void aRollbackThatGivesItselfConsentIsFound() throws Exception {
    assertFindsLoss(
        17,
        "io.cairn.agent.upgrade.LossCheck",
        MemberSubstitution.relaxed().method(named("getRollback")).stub().on(isConstructor()));
  }

  @Test
  void aTaskThatDiscardsRecordsWithNewKeysIsFound() throws Exception {
    assertFindsLoss(
        233,
        "io.cairn.agent.task.RestoredRecords",
        MemberSubstitution.relaxed().method(named("hasKeyedState")).stub().on(named("loss")));
  }

  @Test
  void aRollbackThatDropsABufferIsFound() throws Exception {
    assertFindsLoss(
        34,
        "io.cairn.agent.upgrade.LossCheck",
        MemberSubstitution.relaxed().method(named("getRollback")).stub().on(named("dropped")));
  }

  @Test
  void anAttemptThatStartsBesideAHungCallIsFound() throws Exception {
    assertUpsertsFind(
        "an old attempt has overwritten",
        1,
        "io.cairn.coordinator.leader.duties.AttemptDuties",
        stub("hasUnfencedPredecessor", "plan"));
  }

  @Test
  void aChangeThatDoesNotWaitForTheSinksIsFound() throws Exception {
    assertUpsertsFind(
        "has left its cut uncommitted",
        1,
        "io.cairn.coordinator.state.rules.changes.ChangeRules",
        stub("hasLevel", "awaitsSinks"));
  }

  @Test
  void inFlightRecordsThatNewerOnesOvertakeAreFound() throws Exception {
    assertUpsertsFind(
        "out of order", 4, "io.cairn.api.JobPlan", stub("needsAlignedInput", "needsAlignedInput"));
  }

  /** Makes the calls of a method within another method return false. */
  private static AsmVisitorWrapper stub(String called, String caller) {
    return MemberSubstitution.relaxed().method(named(called)).stub().on(named(caller));
  }

  private static void assertFindsLoss(long firstSeed, String type, AsmVisitorWrapper bug)
      throws Exception {
    assertFinds("records are lost", false, firstSeed, Map.of(type, bug));
  }

  private static void assertUpsertsFind(
      String what, long firstSeed, String type, AsmVisitorWrapper bug) throws Exception {
    assertFinds(what, true, firstSeed, Map.of(type, bug));
  }

  /** The search begins with a seed that has found the bug before. */
  private static void assertFinds(
      String what, boolean upserts, long firstSeed, Map<String, AsmVisitorWrapper> bugs)
      throws Exception {
    String failures = VirtualTime.run(bugs, upserts, firstSeed, MAX_SEEDS_FOR_A_BUG, 1).toString();
    assertTrue(failures.contains(what), failures);
  }
}
