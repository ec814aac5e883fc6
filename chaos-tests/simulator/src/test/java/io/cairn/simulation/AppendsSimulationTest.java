package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Simulates frequent checkpoints on a store that can append, and plants a bug in their marks. */
@Tag("simulator")
class AppendsSimulationTest {
  private static final String COORDINATOR = "io.cairn.coordinator.";

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void everyInvariantHoldsWithOpenSegmentsAndStoredAcks() throws InterruptedException {
    Simulate.Summary summary =
        Simulate.seeds(
            Simulate.FIRST_SEED, Boolean.getBoolean("cairn.full") ? 1_500 : 45, Often.APPENDS);
    assertNull(summary.failed(), () -> Simulate.describe(summary.failed(), " --only appends"));
    assertEquals(List.of(), SimStore.missedAppends(summary.counts()));
  }

  @Test
  void anAttemptThatStartsBeforeTheStoredAcksAreGivenUp() throws Exception {
    skipped("leader.store.StoreWork", "mark", "the store offers a newer one");
  }

  private void skipped(String type, String call, String check) throws Exception {
    planted.mustBeFound(
        Walk.APPENDS,
        check,
        Map.of(
            COORDINATOR + type, MemberSubstitution.relaxed().method(named(call)).stub().on(any())));
  }
}
