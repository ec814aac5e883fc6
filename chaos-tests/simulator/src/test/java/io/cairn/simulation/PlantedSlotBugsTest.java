package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Proves {@link SlotCheck} with bugs that are planted in the coordinators' count of slots. */
@Tag("simulator")
class PlantedSlotBugsTest {
  private static final String CHAINS = "io.cairn.coordinator.state.graph.OperatorChains";

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void anUnchainedOperatorThatGetsNoSlot() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "slots are miscounted",
        Map.of(
            CHAINS,
            MemberSubstitution.relaxed().method(named("unchained")).stub().on(named("threads"))));
  }

  @Test
  void aChainedTaskThatTakesASlotOfItsOwn() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "slots are miscounted",
        Map.of(
            CHAINS,
            MemberSubstitution.relaxed().method(named("equals")).stub().on(named("takesSlot"))));
  }

  @Test
  void aJobThatNeverRanIgnoresTheClaimOfAWaitingOne() throws Exception {
    planted.mustBeFound(
        Walk.POOLS,
        "never ran, and takes slots",
        Map.of(
            "io.cairn.coordinator.state.rules.slots.SlotShares",
            MemberSubstitution.relaxed().method(named("claimant")).stub().on(named("aheadOf"))));
  }

  @Test
  void anAgentThatServesEveryPool() throws Exception {
    planted.mustBeFound(
        Walk.POOLS,
        "starts outside its pool",
        Map.of(
            "io.cairn.coordinator.state.model.AgentState",
            MemberSubstitution.relaxed()
                .method(named("equals"))
                .replaceWithConstant(true)
                .on(named("serves"))));
  }
}
