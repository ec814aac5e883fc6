package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.isDeclaredBy;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import io.cairn.agent.channel.WishForgotten;
import io.cairn.agent.task.ReadOnAfterTheCut;
import io.cairn.agent.task.Receiver;
import io.cairn.agent.task.Twice;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.CutTooEarly;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.coordinator.codec.HistoryLost;
import io.cairn.coordinator.leader.PublishAborted;
import io.cairn.coordinator.leader.PublishTooEarly;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.LastAckAfterTimeout;
import io.cairn.coordinator.protocol.TaskAttempts;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.node.ReadAtOnce;
import io.cairn.coordinator.session.ConfirmTooEarly;
import io.cairn.coordinator.state.DrainedInVain;
import io.cairn.coordinator.state.FloorsForgotten;
import io.cairn.coordinator.state.PaceTooSlow;
import io.cairn.coordinator.state.RegionForgotten;
import io.cairn.coordinator.state.RestoreWhatWasExpected;
import io.cairn.coordinator.state.SalvageNothing;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.store.MetadataFiles;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Proves the simulator: bugs planted in the byte code of shipped classes, which it must find. */
@Tag("simulator")
class PlantedBugsTest {

  private static final String COORDINATOR = "io.cairn.coordinator.";
  private static final String RULES = COORDINATOR + "state.rules.";

  /** What calls are replaced with. */
  public static final class Wrong {
    private Wrong() {}

    /** For a check that is left out. */
    public static boolean yes(Object checked) {
      return true;
    }

    /** For a parallelism that is not looked at. */
    public static int single(Object operator) {
      return 1;
    }

    /** For a comparison that is left out. */
    public static boolean equal(Object one, Object other) {
      return true;
    }

    /** For the slowest of several inputs that nobody waits for. */
    public static long greatest(long least, long own) {
      return least == Long.MAX_VALUE ? own : Math.max(least, own);
    }

    /** For a count of holders that is not looked at. */
    public static Object one(Object map, Object key, Object otherwise) {
      return 1;
    }
  }

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void anAckThatIsNotDeduplicated() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "invariant 2",
        Map.of(
            COORDINATOR + "protocol.Acknowledge$Collector",
            MemberSubstitution.relaxed().method(named("isAcked")).stub().on(named("take"))));
  }

  @Test
  void aStaleTermThatIsNotFenced() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER_WITH_TRANSFERS,
        "was put into the log of term",
        Map.of(
            COORDINATOR + "replication.node.Proposer",
            MemberSubstitution.relaxed()
                .method(named("equals"))
                .replaceWith(wrong("equal", Object.class, Object.class))
                .on(named("propose"))));
  }

  @Test
  void aTriggerThatANewLeaderDoesNotSendAgain() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "(TIMEOUT) though only coordinators failed",
        Map.of(
            COORDINATOR + "session.Sessions",
            MemberSubstitution.relaxed().method(named("sync")).stub().on(named("admit")),
            COORDINATOR + "session.JobPush",
            MemberSubstitution.relaxed().method(named("sync")).stub().on(named("hosts"))));
  }

  @Test
  void aFileThatIsDeletedOneCheckpointEarly() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is condemned and needed",
        Map.of(
            COORDINATOR + "protocol.JobFiles",
            MemberSubstitution.relaxed()
                .method(named("getOrDefault"))
                .replaceWith(wrong("one", Object.class, Object.class, Object.class))
                .on(named("minusHolders"))));
  }

  @Test
  void aConfirmationBeforeTheCommit() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is confirmed and not in the log",
        Map.of(
            COORDINATOR + "session.AgentSession",
            Advice.to(ConfirmTooEarly.class).on(named("report"))));
  }

  @Test
  void metadataThatIsPublishedThoughTheCheckpointMayBeAborted() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is published, and the checkpoint is COMMITTING",
        Map.of(
            COORDINATOR + "store.MetadataFiles",
            Advice.to(PublishTooEarly.class).on(named("writePending"))));
  }

  @Test
  void metadataOfAnAbortedCheckpointThatIsPublished() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is published, and the checkpoint is ABORTED",
        Map.of(
            COORDINATOR + "leader.store.FileDuties",
            MemberSubstitution.relaxed()
                .method(named("completed").and(isDeclaredBy(JobState.class)))
                .replaceWith(PublishAborted.class.getMethod("completed", JobState.class))
                .on(named("publish")),
            COORDINATOR + "leader.store.StoreWork",
            MemberSubstitution.relaxed()
                .method(named("publish").and(isDeclaredBy(MetadataFiles.class)))
                .replaceWith(
                    PublishAborted.class.getMethod(
                        "publish",
                        MetadataFiles.class,
                        String.class,
                        MetadataStamp.class,
                        Supplier.class))
                .on(any())));
  }

  @Test
  void anAbortThatIsDecidedAfterTheCompletion() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "COMPLETED to ABORTED",
        Map.of(
            RULES + "checkpoints.AbortRules",
            alwaysTrue("isUnfinished", "abort"),
            COORDINATOR + "protocol.Decision$Abort",
            alwaysTrue("isUnfinished", "step")));
  }

  @Test
  void aTimeoutRacingTheLastAckThatIsDecidedTwice() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "DISCARDED to COMMITTING",
        Map.of(
            COORDINATOR + "protocol.Acknowledge$Collector",
            MemberSubstitution.relaxed()
                .method(named("fence"))
                .replaceWith(
                    LastAckAfterTimeout.class.getMethod(
                        "fence",
                        CheckpointState.class,
                        Attempt.class,
                        int.class,
                        TaskAttempts.class))
                .on(named("take"))));
  }

  @Test
  void historyThatIsLostAtASnapshot() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "has another history at index",
        Map.of(
            COORDINATOR + "state.model.History",
            Advice.to(HistoryLost.class).on(named("plusJob"))));
  }

  @Test
  void aNewAttemptThatIgnoresACompletionItRacedWith() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER_WITH_FAILURES_IN_CHECKPOINTS,
        "is the newest",
        Map.of(
            COORDINATOR + "leader.duties.AttemptDuties",
            MemberSubstitution.relaxed().method(named("isCommitting")).stub().on(named("plan")),
            COORDINATOR + "protocol.Decision$BeginAttempt",
            MemberSubstitution.relaxed()
                .method(named("equals").and(isDeclaredBy(CheckpointId.class)))
                .replaceWith(wrong("equal", Object.class, Object.class))
                .on(named("step")),
            RULES + "attempts.AttemptRules",
            Advice.to(RestoreWhatWasExpected.class).on(named("start"))));
  }

  @Test
  void aReadThatDoesNotWaitForTheLeader() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "was applied before it began",
        Map.of(
            COORDINATOR + "replication.node.LinearizableReads",
            Advice.to(ReadAtOnce.class).on(named("read"))));
  }

  @Test
  void aCutWithAHoleThatIsSalvaged() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is to be salvaged, and task",
        Map.of(COORDINATOR + "protocol.Taking$Salvage", alwaysTrue("isEmpty", "step")));
  }

  @Test
  void aFailureThatEndsACutWhichIsOnDisks() throws Exception {
    Method older = SalvageNothing.class.getMethod("salvage", Object.class);
    planted.mustBeFound(
        Walk.CLUSTER,
        "with every snapshot on a disk",
        Map.of(
            RULES + "attempts.TaskRules",
            MemberSubstitution.relaxed()
                .method(named("salvage"))
                .replaceWith(older)
                .on(named("failed"))));
  }

  @Test
  void aJobThatNeverCeasesToSalvage() throws Exception {
    Method settle = SalvageForEver.class.getMethod("settle", ClusterState.class, JobId.class);
    AsmVisitorWrapper bug =
        MemberSubstitution.relaxed().method(named("settleSalvage")).replaceWith(settle).on(any());
    planted.mustBeFound(
        Walk.CLUSTER,
        "it is SALVAGING",
        Map.of(
            RULES + "checkpoints.AbortRules", bug,
            RULES + "checkpoints.CompletionRules", bug));
  }

  @Test
  void aSavepointThatRetentionTakes() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is lost by",
        Map.of(
            COORDINATOR + "protocol.Retention",
            MemberSubstitution.relaxed()
                .method(named("retained").and(isDeclaredBy(JobCheckpoints.class)))
                .replaceWith(JobCheckpoints.class.getMethod("completed"))
                .on(named("surplus"))));
  }

  @Test
  void aSavepointUpToWhichSinksCommit() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "after the SAVEPOINT checkpoint",
        Map.of(COORDINATOR + "protocol.Decision$Complete", alwaysTrue("isProgress", "step")));
  }

  @Test
  void aSavepointThatIsDeletedWhileAJobRestoresFromIt() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER_WITH_SAVEPOINTS,
        "restores from it",
        Map.of(
            RULES + "restores.SavepointRules",
            MemberSubstitution.relaxed().method(named("user")).stub().on(named("inUse"))));
  }

  @Test
  void aLeaderThatPushesBackAndNeverReadsAgain() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "without faults, and not yet",
        Map.of(
            COORDINATOR + "session.Backpressure$Share",
            MemberSubstitution.relaxed().method(named("resume")).stub().on(named("settled"))));
  }

  @Test
  void aRescaledOperatorThatGetsOnlyWhatOneTaskLeft() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "where the job got other lanes",
        Map.of(
            COORDINATOR + "session.TaskRestores",
            MemberSubstitution.relaxed()
                .method(named("parallelism"))
                .replaceWith(wrong("single", Object.class))
                .on(named("addAll"))));
  }

  @Test
  void aDrainedAgentThatGetsTasks() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "is placed on AgentState",
        Map.of(
            COORDINATOR + "state.model.AgentState",
            Advice.to(DrainedInVain.class).on(named("mayHostMore"))));
  }

  @Test
  void aSourceThatReadsOnAfterTheCutOfAMove() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "with which the attempt ends",
        Map.of(
            "io.cairn.agent.task.exchange.Barrier",
            Advice.to(ReadOnAfterTheCut.class).on(named("halts"))));
  }

  @Test
  void aSenderThatPausesAndIsNeverWoken() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER_WITH_BACKPRESSURE,
        " reads on",
        Map.of(
            "io.cairn.agent.channel.Credits", Advice.to(WishForgotten.class).on(named("isReady"))));
  }

  @Test
  void aCutThatMissesAChannel() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "a second time",
        Map.of(
            "io.cairn.agent.task.exchange.BarrierAligner",
            Advice.to(CutTooEarly.class).on(named("barrier"))));
  }

  @Test
  void aBarrierThatIsPassedOnTwice() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        ": the barrier of",
        Map.of(
            "io.cairn.agent.task.Task",
            MemberSubstitution.relaxed()
                .method(named("barrier"))
                .replaceWith(Twice.class.getMethod("barrier", OutputPort.class, Barrier.class))
                .on(named("cut"))));
  }

  @Test
  void aSnapshotWithoutItsInFlightRecords() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "after record",
        Map.of(
            "io.cairn.agent.task.Task",
            MemberSubstitution.relaxed().method(named("keep")).stub().on(named("cut"))));
  }

  @Test
  void aWatermarkThatDoesNotWaitForTheSlowestInput() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "reads a record of",
        Map.of(
            "io.cairn.agent.task.time.WatermarkCombiner",
            MemberSubstitution.relaxed()
                .method(named("min"))
                .replaceWith(wrong("greatest", long.class, long.class))
                .on(named("combine"))));
  }

  @Test
  void aFinalWatermarkThatIsMissingAtTheLastBarrier() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "before the final watermark",
        Map.of(
            "io.cairn.agent.task.ChainTime",
            MemberSubstitution.relaxed()
                .method(named("time").and(takesArguments(3)))
                .stub()
                .on(named("pass"))));
  }

  @Test
  void aNeighbourInTheSameThreadThatSeesARecordAgain() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "after record",
        Map.of(
            "io.cairn.agent.task.NeighbourEdge",
            MemberSubstitution.relaxed()
                .method(named("record"))
                .replaceWith(Twice.class.getMethod("record", Receiver.class, Object.class))
                .on(named("deliver"))));
  }

  @Test
  void aRegionThatFailsWhileAnotherOneIsDownAndIsForgotten() throws Exception {
    AsmVisitorWrapper bug =
        MemberSubstitution.relaxed()
            .method(named("failMore"))
            .replaceWith(
                RegionForgotten.class.getMethod(
                    "failMore", ClusterState.class, JobState.class, IntPredicate.class))
            .on(any());
    planted.mustBeFound(
        Walk.CLUSTER_WITH_DOUBLE_FAILURES,
        "since it fits; it is DEPLOYING",
        Map.of(RULES + "attempts.TaskRules", bug, RULES + "agents.AgentRules", bug));
  }

  @Test
  void anIntervalThatDoesNotMeetTheGoal() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "ms again, its goal is",
        Map.of(COORDINATOR + "state.model.Pace", Advice.to(PaceTooSlow.class).on(named("chosen"))));
  }

  @Test
  void anIdOfAnotherClusterThatIsGivenAgain() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "may be taken for a job of the other cluster",
        Map.of(
            COORDINATOR + "state.model.ClusterState",
            Advice.to(FloorsForgotten.class).on(named("withFloors"))));
  }

  @Test
  void aLeaderThatIsTakenForDeadBecauseAConnectionBroke() throws Exception {
    planted.mustBeFound(
        Walk.CLUSTER,
        "for dead, which leads in term",
        Map.of(
            COORDINATOR + "replication.election.LeaderWatch", alwaysTrue("isRefused", "probed")));
  }

  private static Method wrong(String name, Class<?>... parameters) throws NoSuchMethodException {
    return Wrong.class.getMethod(name, parameters);
  }

  private static AsmVisitorWrapper alwaysTrue(String call, String caller) throws Exception {
    Method yes = wrong("yes", Object.class);
    return MemberSubstitution.relaxed().method(named(call)).replaceWith(yes).on(named(caller));
  }
}
