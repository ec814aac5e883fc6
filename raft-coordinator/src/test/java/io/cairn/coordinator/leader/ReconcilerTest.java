package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.leader.duties.CheckpointDuties;
import io.cairn.coordinator.leader.plan.Action;
import io.cairn.coordinator.leader.plan.ActionKey;
import io.cairn.coordinator.leader.plan.ActionKey.Kind;
import io.cairn.coordinator.leader.plan.LeaderMemory;
import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.GivenUp;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ReconcilerTest {
  private static final CheckpointId ONE = new CheckpointId(1);

  @Test
  void nothingIsDoneBeforeTheClusterHasAnId() {
    assertEquals(List.of(), new Scenario().plan().actions());
  }

  @Test
  void aSubmittedJobIsSpreadOverTheAgents() {
    Scenario s = Scenario.withAgents(2);
    s.submit(Scenario.policy(0, 1_000));
    assertEquals(
        List.of(
            new JobEvent.StartAttempt(
                Scenario.JOB,
                Attempt.NONE,
                CheckpointId.NONE,
                List.of(s.place("a1"), s.place("a2"), s.place("a1"), s.place("a2")))),
        s.proposals());
  }

  @Test
  void aJobWaitsForSlots() {
    Scenario s = Scenario.withAgents(0);
    s.register("a1", 3);
    s.submit(Scenario.policy(0, 1_000));
    assertEquals(List.of(), s.proposals());
    s.register("a2", 1);
    assertEquals(1, s.proposals().size());
  }

  @Test
  void aJobWaitsWhileAnAgentIsInDoubt() {
    Scenario s = Scenario.withAgents(2);
    s.submit(Scenario.policy(0, 1_000));
    s.silent("a2", Scenario.LEASE - 1);
    assertEquals(List.of(), s.proposals());
    assertTrue(s.plan().wakeInMillis() <= 50);
  }

  @Test
  void anAgentIsDeclaredLostWhenItsLeaseHasRunOut() {
    Scenario s = Scenario.withAgents(2);
    s.silent("a2", Scenario.LEASE - 10);
    assertEquals(List.of(), s.plan().actions());
    assertEquals(10, s.plan().wakeInMillis());
    s.silent("a2", Scenario.LEASE);
    assertEquals(
        List.of(
            new AgentEvent.AgentLost(
                s.place("a2").agent(), s.place("a2").incarnation(), SalvageWait.OFFERED, false)),
        s.proposals());
  }

  @Test
  void aLeaderThatHearsTheMinorityHandsOverOnceBeforeItDeclaresAnyoneLost() {
    Scenario s = Scenario.withAgents(3);
    s.silent("a2", Scenario.LEASE);
    s.silent("a3", Scenario.LEASE);
    assertEquals(
        List.of(Kind.HAND_OVER), s.plan().actions().stream().map(a -> a.key().kind()).toList());
    s.mayHandOver = false;
    assertEquals(2, s.proposals().size());
  }

  @Test
  void aLeaderThatNoAgentReachesHandsOverUnlessTheyAreDead() {
    Scenario s = Scenario.withAgents(1);
    s.silent("a1", Scenario.LEASE);
    assertEquals(Kind.HAND_OVER, s.plan().actions().get(0).key().kind());
    s.die("a1");
    s.silent("a1", Scenario.LEASE);
    assertEquals(Kind.DECLARE_LOST, s.plan().actions().get(0).key().kind());
  }

  @Test
  void aCheckpointIsRequestedWhenTheIntervalIsOver() {
    Scenario s = Scenario.running();
    Event request =
        new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.PERIODIC, "");
    assertEquals(List.of(request), s.proposals());
    s.request(CheckpointKind.PERIODIC);
    assertEquals(List.of(), s.proposals());
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    assertEquals(List.of(), s.proposals());
    assertEquals(1_000, s.plan().wakeInMillis());
    s.sinceBatch = 1_000;
    assertEquals(List.of(request), s.proposals());
  }

  @Test
  void aFinalCheckpointFollowsTheEndOfEverySource() {
    Scenario s = Scenario.running();
    s.phase(TaskPhase.END_OF_INPUT, 0, 1);
    assertEquals(
        List.of(new CheckpointEvent.CheckpointRequest(Scenario.JOB, CheckpointKind.FINAL, "")),
        s.proposals());
    s.request(CheckpointKind.FINAL);
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    assertEquals(List.of(), s.proposals());
  }

  @Test
  void anAbortedFinalCheckpointIsAskedForAgainAfterAPause() {
    Scenario s = Scenario.running();
    s.phase(TaskPhase.END_OF_INPUT, 0, 1);
    s.request(CheckpointKind.FINAL);
    s.elapse(5_000);
    s.apply(new CheckpointEvent.AbortCheckpoint(Scenario.JOB, ONE, AbortReason.TIMEOUT, ""));
    assertEquals(List.of(), s.proposals());
    s.sinceBatch = CheckpointDuties.MIN_RETRY_MILLIS;
    assertEquals(1, s.proposals().size());
  }

  @Test
  void aCheckpointThatUsedUpItsBudgetIsAborted() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0);
    s.sinceBatch = 4_999;
    assertEquals(List.of(), s.proposals());
    s.sinceBatch = 5_000;
    CheckpointEvent.AbortCheckpoint abort = (CheckpointEvent.AbortCheckpoint) s.proposals().get(0);
    assertEquals(AbortReason.TIMEOUT, abort.reason());
    assertEquals("1 of 4 tasks have acknowledged", abort.detail());
    assertFalse(abort.storeOutage());
  }

  @Test
  void theStoreIsBlamedForATimeoutWhileTheLeaderCannotUseIt() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    LiveProgress live = new LiveProgress();
    live.watchStore(() -> new ReplicaInfo.Trouble(4_000, "no route"));
    s.troubles = live;
    s.sinceBatch = 5_000;
    CheckpointEvent.AbortCheckpoint abort = (CheckpointEvent.AbortCheckpoint) s.proposals().get(0);
    assertTrue(abort.detail().endsWith("cannot use the blob store: no route"), abort.detail());
    assertTrue(abort.storeOutage());
  }

  @Test
  void theBlobStoresErrorIsNamedWhenItIsWhatACheckpointWaitedFor() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0);
    s.troubles = (job, checkpoint, task) -> task == 0 ? "over" : task == 2 ? "disk full" : "";
    s.sinceBatch = 5_000;
    CheckpointEvent.AbortCheckpoint abort = (CheckpointEvent.AbortCheckpoint) s.proposals().get(0);
    String name = s.job().spec().graph().taskName(2);
    assertEquals(
        "1 of 4 tasks have acknowledged; " + name + " cannot upload its snapshot: disk full",
        abort.detail());
    assertTrue(abort.storeOutage());
  }

  @Test
  void aCommittingCheckpointIsWrittenAndInTheEndGivenUpForItsMetadata() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    ActionKey key = ActionKey.of(Kind.WRITE_PENDING, Scenario.JOB, ONE);
    assertEquals(List.of(new Action.WritePending(key, Scenario.JOB, ONE)), s.plan().actions());
    s.memory = s.memory.begun(key);
    assertEquals(List.of(), s.plan().actions());
    s.memory = s.memory.failed(key, 0, "no space");
    assertEquals(List.of(), s.plan().actions());
    s.sinceBatch = 5_000;
    CheckpointEvent.AbortCheckpoint abort = (CheckpointEvent.AbortCheckpoint) s.proposals().get(0);
    assertEquals(AbortReason.METADATA_FAILED, abort.reason());
    assertEquals("no space", abort.detail());
    assertTrue(abort.storeOutage());
  }

  @Test
  void anAttemptWaitsForItsDelayAndForACommittingCheckpoint() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    s.phase(TaskPhase.FAILED, 3);
    s.sinceBatch = 1_000;
    assertEquals(List.of(), s.proposals());
    s.complete(1);
    s.sinceBatch = 999;
    assertEquals(List.of(), s.proposals());
    s.sinceBatch = 1_000;
    JobEvent.StartAttempt start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(new Attempt(1), start.expectedAttempt());
    assertEquals(ONE, start.expectedCompleted());
  }

  @Test
  void anAttemptWaitsUntilTheStoreShowsWhatItWillRollBack() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    s.phase(TaskPhase.FAILED, 3);
    s.apply(
        new CheckpointEvent.AbortCheckpoint(
            Scenario.JOB, ONE, AbortReason.PERSON, "", AbortCause.NO_TASK));
    s.sinceBatch = 1_000;
    GivenUp first = new GivenUp(ONE, ONE);

    assertEquals(List.of(), s.proposals());
    assertTrue(
        s.plan()
            .actions()
            .contains(new Action.Mark(ActionKey.of(Kind.MARK, Scenario.JOB), Scenario.JOB, first)));

    s.memory = s.memory.markedToo(Scenario.JOB, first);
    assertTrue(s.proposals().get(0) instanceof JobEvent.StartAttempt);
  }

  @Test
  void completedCheckpointsArePublishedNewestFirstOneAtATime() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2, 3);
    s.complete(1);
    ActionKey key = ActionKey.of(Kind.PUBLISH, Scenario.JOB, ONE);
    assertEquals(List.of(new Action.Publish(key, Scenario.JOB, ONE)), s.plan().actions());
    s.memory = s.memory.begun(key).succeeded(key).publishedToo(Scenario.JOB, ONE);
    assertEquals(List.of(), s.plan().actions());
  }

  @Test
  void whatIsCondemnedIsDeletedUnlessThisLeaderStillWritesIt() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.ack(1, 0, 1, 2);
    s.elapse(5_000);
    s.apply(new CheckpointEvent.AbortCheckpoint(Scenario.JOB, ONE, AbortReason.TIMEOUT, ""));
    s.request(CheckpointKind.PERIODIC);
    Action.Delete delete = (Action.Delete) s.plan().actions().get(0);
    assertEquals(List.of(ONE), delete.checkpoints());
    assertEquals(3, delete.segments().size());
    s.memory = s.memory.begun(ActionKey.of(Kind.WRITE_PENDING, Scenario.JOB, ONE));
    assertEquals(List.of(), s.plan().actions(), "the metadata must not outlive its segments");
    s.memory = LeaderMemory.EMPTY;
    s.apply(new CheckpointEvent.FilesDeleted(Scenario.JOB, delete.segments(), List.of(ONE)));
    assertEquals(List.of(), s.plan().actions());
  }

  @Test
  void timeIsLoggedTwiceASecondWhileACheckpointRuns() {
    Scenario s = Scenario.running();
    s.request(CheckpointKind.PERIODIC);
    s.sinceBatch = 499;
    assertEquals(List.of(), s.plan().actions());
    assertEquals(1, s.plan().wakeInMillis());
    s.sinceBatch = 500;
    assertEquals(Kind.TICK, s.plan().actions().get(0).key().kind());
  }

  @Test
  void aFailedActionWaitsTwiceAsLongEachTime() {
    ActionKey key = ActionKey.of(Kind.TICK);
    LeaderMemory memory = LeaderMemory.EMPTY.failed(key, 0, "x");
    assertTrue(!memory.isFree(key, 99) && memory.isFree(key, 100));
    memory = memory.failed(key, 100, "x");
    assertTrue(!memory.isFree(key, 299) && memory.isFree(key, 300));
    assertTrue(memory.succeeded(key).isFree(key, 100));
  }

  @Test
  void tasksStayWhereTheyWereAndSpreadWhenAnAgentIsGone() {
    Scenario s = Scenario.running();
    s.apply(
        new AgentEvent.AgentLost(
            s.place("a1").agent(), s.place("a1").incarnation(), SalvageWait.NONE, false));
    s.register("a3", 4);
    s.sinceBatch = 1_000;
    JobEvent.StartAttempt start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(
        List.of(s.place("a3"), s.place("a2"), s.place("a3"), s.place("a2")), start.placement());
  }

  @Test
  void tasksGoBackToTheAgentThatHasTheirStateWhenItIsBack() {
    Scenario s = Scenario.running();
    List<Placement> before = s.job().attempt().placement();
    s.apply(
        new AgentEvent.RegisterAgent(
            s.place("a1").agent(), "again", "a1.example", 1000, 4, SalvageWait.NONE, "", ""));
    s.sinceBatch = 1_000;
    JobEvent.StartAttempt start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(
        before.stream().map(Placement::agent).toList(),
        start.placement().stream().map(Placement::agent).toList());
    assertEquals(s.place("a1"), start.placement().get(0), "under its new incarnation");
  }

  @Test
  void slotsOfUserCodeThatDoesNotEndAreNotGivenAway() {
    Scenario s = Scenario.withAgents(2);
    s.stuck("a1", 3);
    s.submit(Scenario.policy(1_000, 5_000));
    JobEvent.StartAttempt start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(1, start.placement().stream().filter(s.place("a1")::equals).count());
    s.stuck("a2", 2);
    assertEquals(List.of(), s.proposals(), "three slots are left, four are needed");
  }

  @Test
  void anAgentWhoseDiskIsFullGetsTasksOnlyWhereNoOtherHasRoom() {
    Scenario s = Scenario.running();
    s.apply(
        new AgentEvent.RegisterAgent(
            s.place("a1").agent(), "again", "a1.example", 1000, 4, SalvageWait.NONE, "", ""));
    s.sinceBatch = 1_000;
    s.diskFull("a1");
    JobEvent.StartAttempt start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(Collections.nCopies(4, s.place("a2")), start.placement());
    s.stuck("a2", 1);
    start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertTrue(start.placement().contains(s.place("a1")), "a2 has three slots left");
  }

  @Test
  void agentsThatDoNotReachEachOtherDoNotShareAJobUnlessThereIsNoOtherRoom() {
    Scenario s = Scenario.withAgents(3);
    s.cut("a1", "a3");
    s.submit(Scenario.policy(1_000, 5_000));
    JobEvent.StartAttempt start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(
        Set.of(s.place("a1"), s.place("a2")),
        Set.copyOf(start.placement()),
        "a2 reaches both, and one of the two is left out");
    s.stuck("a1", 3);
    s.stuck("a2", 3);
    s.stuck("a3", 2);
    start = (JobEvent.StartAttempt) s.proposals().get(0);
    assertEquals(3, Set.copyOf(start.placement()).size(), "four slots are left in all");
  }
}
