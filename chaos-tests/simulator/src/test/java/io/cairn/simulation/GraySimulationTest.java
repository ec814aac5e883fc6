package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.List;
import java.util.Map;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@link GrayDrill}, and proves its checks with planted bugs. */
@Tag("simulator")
class GraySimulationTest {
  private static final String JUDGEMENT = "io.cairn.coordinator.sickness.Judgement";
  private static final String RULES = "io.cairn.coordinator.state.rules.";
  private static final String LEADER = "io.cairn.coordinator.leader.";

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void theClusterGoesAroundSickMembersAndOnlyAroundThem() throws InterruptedException {
    boolean full = Boolean.getBoolean("cairn.full");
    Simulate.Summary summary = Simulate.seeds(Simulate.FIRST_SEED, full ? 1_000 : 50, Often.GRAY);
    assertNull(summary.failed(), () -> Simulate.describe(summary.failed(), " --only gray"));
    if (full) {
      assertEquals(List.of(), GrayDrill.missed(summary.counts()));
    }
  }

  @Test
  void healingIsNoWorseThanDoingNothing() throws InterruptedException {
    boolean full = Boolean.getBoolean("cairn.full");
    Simulate.Summary summary = Simulate.seeds(Simulate.FIRST_SEED, full ? 300 : 8, Often.HEALING);
    assertNull(summary.failed(), () -> Simulate.describe(summary.failed(), " --only healing"));
    if (full) {
      assertEquals(List.of(), HealingTrial.missed(summary.counts()));
    }
  }

  /**
   * In the first seed, a sick coordinator is elected beside one that no agent reaches. In the
   * others, the leader changes just after an eviction that does not help, and just after the
   * return.
   */
  @ParameterizedTest
  @ValueSource(longs = {7_647, 10_046, 10_124})
  void aNewLeaderDoesNoHarmByWhatItHasNotSeen(long seed) throws InterruptedException {
    assertHealingDoesNoHarm(seed);
  }

  /**
   * The agent that ranks as high as the job's own has a dead link, no descriptors, or a suspect.
   */
  @ParameterizedTest
  @ValueSource(longs = {11_342, 11_400, 11_811, 13_319})
  void aJobAvoidsAnAgentOnWhichItWouldFail(long seed) throws InterruptedException {
    assertHealingDoesNoHarm(seed);
  }

  /**
   * A job leaks while an agent is sick. In the first two seeds, the exhausted agents are restarted.
   * In the third they are not, so the sick agent is the last one on which a job can run.
   */
  @ParameterizedTest
  @ValueSource(longs = {14_136, 14_342, 16_273})
  void aSoundJobGetsPastALeakBesideASickAgent(long seed) throws InterruptedException {
    assertHealingDoesNoHarm(seed);
  }

  /**
   * In the first seed, one checkpoint gets through a flaky store. In the second, the job has
   * completed none on the slow agent, and its uploads hang on the next.
   */
  @ParameterizedTest
  @ValueSource(longs = {34_524, 40_766})
  void aJobGoesBackToASlowAgentIfTheNextIsWorse(long seed) throws InterruptedException {
    assertHealingDoesNoHarm(seed);
  }

  private static void assertHealingDoesNoHarm(long seed) throws InterruptedException {
    Simulate.Summary summary = Simulate.seeds(seed, 1, Often.HEALING);
    assertNull(summary.failed(), () -> Simulate.describe(summary.failed(), " --only healing"));
  }

  @Test
  void anEvictionWithoutABetterPlace() throws Exception {
    planted.mustBeFound(
        Walk.HEALING,
        "worse than doing nothing",
        Map.of(
            LEADER + "sickness.HealthDuties",
            MemberSubstitution.relaxed()
                .method(named("hasBetterPlace"))
                .replaceWithConstant(true)
                .on(named("evict"))));
  }

  @Test
  void anEvictionThatHasNotHelpedAndIsNeverUndone() throws Exception {
    planted.mustBeFound(
        Walk.HEALING,
        "worse than doing nothing",
        Map.of(LEADER + "sickness.Fallbacks", stub("keepsFailingOn", "obstacles")));
  }

  @Test
  void aLeakThatIsBlamedOnTheAgent() throws Exception {
    planted.mustBeFound(
        Walk.HEALING,
        "worse than doing nothing",
        Map.of(
            "io.cairn.coordinator.session.AgentSession", stub("hasExhaustion", "hearOfResources")));
  }

  @Test
  void agentsThatExitWithoutWaitingForEachOther() throws Exception {
    planted.mustBeFound(
        Walk.HEALING,
        "exits while another agent",
        Map.of(
            LEADER + "sickness.ExitBudget",
            MemberSubstitution.relaxed()
                .method(named("obstacle"))
                .replaceWithConstant("")
                .on(named("update"))));
  }

  /** Lets the calls of one method in another return false, 0 or null. */
  private static AsmVisitorWrapper stub(String called, String caller) {
    return MemberSubstitution.relaxed().method(named(called)).stub().on(named(caller));
  }

  @Test
  void aMemberThatIsJudgedWithoutItsPeers() throws Exception {
    planted.mustBeFound(
        Walk.GRAY, "a healthy member is blamed", Map.of(JUDGEMENT, stub("isShared", "probe")));
  }

  @Test
  void anEvictionOfAJobThatForbidsRestarts() throws Exception {
    planted.mustBeFound(
        Walk.GRAY,
        "a job that forbids restarts",
        Map.of(
            RULES + "agents.ExclusionRules",
            stub("whyNotToRestart", "evict"),
            LEADER + "sickness.HealthDuties",
            stub("whyNotToRestart", "plan")));
  }

  @Test
  void tasksThatStayOnAnExcludedAgent() throws Exception {
    planted.mustBeFound(
        Walk.GRAY,
        "has not gone around",
        Map.of(LEADER + "sickness.HealthDuties", stub("evict", "plan")));
  }

  @Test
  void anEvictionThatUsesUpARestart() throws Exception {
    planted.mustBeFound(
        Walk.GRAY,
        "uses up a restart",
        Map.of(RULES + "jobs.JobRules", stub("hasLevel", "excusedIf")));
  }

  @Test
  void anExclusionThatNeverEnds() throws Exception {
    planted.mustBeFound(
        Walk.GRAY,
        "stay excluded",
        Map.of(LEADER + "sickness.Examiner", stub("hasPassed", "healthyMillis")));
  }

  @Test
  void anExclusionThatEndsWithoutAProofOfHealth() throws Exception {
    planted.mustBeFound(
        Walk.GRAY,
        "readmitted while it is sick",
        Map.of(
            LEADER + "sickness.Examiner",
            MemberSubstitution.relaxed()
                .method(named("hasPassed"))
                .replaceWithConstant(true)
                .on(named("healthyMillis"))));
  }
}
