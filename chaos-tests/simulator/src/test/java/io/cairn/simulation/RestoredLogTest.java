package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Simulates coordinators that are restored from a backup, and plants bugs in their recovery. */
@Tag("simulator")
class RestoredLogTest {

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void jobsContinueExactlyAfterTheLogWasRestored() throws InterruptedException {
    Simulate.Summary summary =
        Simulate.seeds(
            Simulate.FIRST_SEED,
            Boolean.getBoolean("cairn.full") ? 1_400 : 40,
            Often.RESTORED_LOGS);
    assertNull(
        summary.failed(), () -> Simulate.describe(summary.failed(), " --only restored-logs"));
    assertEquals(List.of(), RestoredLog.missed(summary.counts()));
  }

  @Test
  void aLeaderThatOverlooksNewerCheckpoints() throws Exception {
    skipped("leader.store.NewerCheckpoints", "evidence", "holdsEvidence", "a second time");
  }

  @Test
  void aRecoveryThatDoesNotEndWithTheNewestCheckpoints() throws Exception {
    skipped("leader.store.NewerCheckpoints", "nextAdoption", "isPresent", "does not continue from");
  }

  private void skipped(String type, String method, String call, String check) throws Exception {
    planted.mustBeFound(
        Walk.RESTORED_LOGS,
        check,
        Map.of(
            "io.cairn.coordinator." + type,
            MemberSubstitution.relaxed().method(named(call)).stub().on(named(method))));
  }
}
