package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobVersions;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.value.AgentId;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Upgrades in the simulator, and bugs in the shipped classes that prove its checks of them. */
class UpgradeSimulationTest {
  private static final String RULES = "io.cairn.coordinator.state.rules.";

  /** The methods that replace calls in the shipped classes. */
  public static final class Wrong {
    private Wrong() {}

    /** Aborts nothing. */
    public static ClusterState nothing(ClusterState state, JobState job, AbortCause cause) {
      return state;
    }

    /** Finds that every sink has committed. */
    public static String none(JobState job, Predicate<String> counts) {
      return null;
    }

    /** Takes the new version for the old one. */
    public static JobSpec wanted(Upgrade upgrade) {
      return upgrade.request().spec();
    }

    /** Finds no agent to wait for. */
    public static Set<AgentId> nobody(Object move) {
      return Set.of();
    }

    /** Always continues from the newest checkpoint. */
    public static CheckpointId newest(JobState job) {
      return job.newestCompleted();
    }

    /** Finds no return to a cut. */
    public static CutReturn forward(JobVersions versions) {
      return null;
    }

    /** Forgets the checkpoint at which a version was left. */
    public static CheckpointId forgotten(Upgrade upgrade) {
      return CheckpointId.NONE;
    }

    /** Takes an upgrade that has not begun its cut for one that has. */
    public static UpgradeStatus halted(Upgrade upgrade) {
      return upgrade.isBeforeSwitch() ? UpgradeStatus.CUTTING : upgrade.status();
    }

    /** Drops nothing. */
    public static List<String> kept(UpgradeRequest request) {
      return List.of();
    }
  }

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void theOutputIsExactForTheFirstSeeds() throws InterruptedException {
    var unused = holding(12);
  }

  @Test
  @Tag("simulator")
  void theOutputIsExactWhateverDiesAtWhicheverStep() throws InterruptedException {
    long seeds = Boolean.getBoolean("cairn.full") ? 10_000 : 400;
    assertEquals(List.of(), UpgradeCheck.missed(holding(seeds).counts()), "never reached");
  }

  @Test
  @Tag("simulator")
  void aJobThatIsRolledBackRestoresItsCutWhateverElseHappens() throws InterruptedException {
    long seeds = Boolean.getBoolean("cairn.full") ? 3_000 : 80;
    Simulate.Summary summary = Simulate.seeds(Simulate.FIRST_SEED, seeds, Often.ROLLBACKS);
    assertNull(summary.failed(), () -> Simulate.describe(summary.failed(), " --only rollbacks"));
    assertEquals(List.of(), Rollbacks.missed(summary.counts()), "never reached");
  }

  private static Simulate.Summary holding(long seeds) throws InterruptedException {
    Simulate.Summary summary = Simulate.seeds(Simulate.FIRST_SEED, seeds, Often.UPGRADES);
    assertNull(summary.failed(), () -> Simulate.describe(summary.failed(), " --only upgrades"));
    return summary;
  }

  @Test
  @Tag("simulator")
  void aRollbackThatLeavesACommittingCheckpoint() throws Exception {
    mustBeFound(
        "outlives the version that took it",
        RULES + "changes.UpgradeRules",
        "abortCheckpoints",
        "nothing");
  }

  @Test
  @Tag("simulator")
  void aSinkThatIsRemovedBeforeItHasCommittedTheCut() throws Exception {
    mustBeFound(
        "has not committed the cut", RULES + "changes.ChangeRules", "uncommittedSink", "none");
  }

  @Test
  @Tag("simulator")
  void aRollbackThatKeepsTheNewVersion() throws Exception {
    mustBeFound("has another version", RULES + "changes.UpgradeRules", "before", "wanted");
  }

  @Test
  @Tag("simulator")
  void aCutThatDoesNotWaitForTheJar() throws Exception {
    mustBeFound(
        "before any agent has the new jar",
        "io.cairn.coordinator.leader.duties.ChangeDuties",
        "targets",
        "nobody");
  }

  @Test
  @Tag("simulator")
  void aDroppedOperatorThatIsRestored() throws Exception {
    planted.mustBeFound(
        Walk.UPGRADES,
        "though it was dropped",
        Map.of(
            "io.cairn.coordinator.session.TaskRestores",
            MemberSubstitution.relaxed()
                .method(named("dropped").and(isDeclaredBy(UpgradeRequest.class)))
                .replaceWith(wrong("kept"))
                .on(any())));
  }

  @Test
  @Tag("simulator")
  void aReturnThatRestoresTodaysState() throws Exception {
    mustBeFound(
        Walk.ROLLBACKS,
        "restores checkpoint",
        RULES + "attempts.AttemptRules",
        "continuesFrom",
        "newest");
  }

  @Test
  @Tag("simulator")
  void aReturnThatDeletesTheWayBack() throws Exception {
    planted.mustBeFound(
        Walk.ROLLBACKS,
        "before its return is not kept",
        Map.of(
            RULES + "changes.RollbackRules",
            MemberSubstitution.relaxed()
                .method(named("cut"))
                .replaceWith(wrong("forgotten"))
                .on(named("returned"))));
  }

  @Test
  @Tag("simulator")
  void aCutThatExpiresDuringTheReturnToIt() throws Exception {
    mustBeFound(
        Walk.ROLLBACKS, "returns to it", RULES + "restores.KeptCuts", "returning", "forward");
  }

  @Test
  @Tag("simulator")
  void aWithdrawalThatRestartsTheOldVersion() throws Exception {
    planted.mustBeFound(
        Walk.ROLLBACKS,
        "a withdrawal before the cut has touched",
        Map.of(
            RULES + "changes.UpgradeRules",
            MemberSubstitution.relaxed()
                .method(named("status").and(isDeclaredBy(Upgrade.class)))
                .replaceWith(wrong("halted"))
                .on(named("rollBack"))));
  }

  private void mustBeFound(String check, String type, String call, String instead)
      throws Exception {
    mustBeFound(Walk.UPGRADES, check, type, call, instead);
  }

  private void mustBeFound(Walk walk, String check, String type, String call, String instead)
      throws Exception {
    planted.mustBeFound(
        walk,
        check,
        Map.of(
            type,
            MemberSubstitution.relaxed()
                .method(named(call))
                .replaceWith(wrong(instead))
                .on(any())));
  }

  private static Method wrong(String name) {
    return Stream.of(Wrong.class.getMethods())
        .filter(method -> method.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
