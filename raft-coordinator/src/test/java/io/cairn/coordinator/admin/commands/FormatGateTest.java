package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.admin.answer.Problem;
import io.cairn.coordinator.codec.RequiredLevel;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FormatGateTest {
  private static final Reply DONE = Reply.ok("done");
  private static final JobId JOB = new JobId(1);
  private static final JobSpec PLAIN = Samples.sourceOnly("job");
  private static final String FIXED = "an operator that keeps its parallelism";

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();

  @BeforeEach
  void found() {
    replica.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
  }

  private CompletableFuture<Reply> set(Setting... settings) {
    SortedMap<Setting, Long> values = new TreeMap<>();
    List.of(settings).forEach(setting -> values.put(setting, 1L));
    Event change = new JobEvent.SettingsChanged("r", new JobId(1), "ann", 0, values);
    return FormatGate.open(replica, change).thenApply(level -> DONE);
  }

  @Test
  void whatEveryReleaseKnowsNeedsNoWait() {
    assertEquals(DONE, set(Setting.RETAINED).getNow(null));
    assertEquals(DONE, set().getNow(null));
  }

  @Test
  void aNewClusterIsWaitedFor() throws Exception {
    CompletableFuture<Reply> early = set(Setting.RETAINED, Setting.RECOVERY_GOAL_MILLIS);
    assertFalse(early.isDone());
    replica.applyAsOther(
        List.of(new MemberEvent.FormatRaised(Setting.RECOVERY_GOAL_MILLIS.level())));
    assertEquals(DONE, early.get(60, TimeUnit.SECONDS));
  }

  @Test
  void anOlderMemberIsToldOf() {
    CompletionException refused =
        assertThrows(CompletionException.class, () -> set(Setting.RECOVERY_GOAL_MILLIS).join());
    Problem problem = Failures.problemOf(refused);
    assertEquals("format-level", problem.code());
    assertEquals(
        "recoveryGoalMillis needs format level 5, but the cluster stays at 1 until all its"
            + " coordinators and agents are upgraded and reachable",
        problem.detail());
  }

  private static void assertRequires(int level, String feature, Event event) {
    assertEquals(new RequiredLevel(level, feature), FormatGate.required(event));
  }

  private static JobSpec withFixedSource() {
    OperatorNode source = new OperatorNode("read", OperatorNode.Kind.SOURCE, 1, true);
    return Samples.spec("job", new JobGraph(List.of(source), List.of(), 8), Samples.POLICY);
  }

  private static JobSpec with(Setting setting, long value) {
    return Samples.spec("job", PLAIN.graph(), Samples.POLICY.with(setting, value));
  }

  @Test
  void aKindOfEventRequiresItsLevel() {
    assertRequires(
        6, "removing an agent", new AgentEvent.AgentRemoved("r", new AgentId("a1"), "ann"));
    var skip = new BadRecordOverride("read", BadRecordOverride.Action.SKIP, 1, "ann");
    assertRequires(
        7, "a policy for bad records", new JobEvent.BadRecordsOverridden("r", JOB, skip));
  }

  @Test
  void aConstantRequiresItsLevel() {
    assertRequires(1, "", new JobEvent.StopJob("r", JOB, StopMode.SAVEPOINT));
    assertRequires(5, "taking a stop back", new JobEvent.StopJob("r", JOB, StopMode.CONTINUE));
  }

  @Test
  void aFieldRequiresItsLevelOnlyWhenItIsWritten() {
    assertRequires(1, "", new JobEvent.SubmitJob("r", PLAIN));
    assertRequires(5, FIXED, new JobEvent.SubmitJob("r", withFixedSource()));
    Setting timeout = Setting.ALIGNMENT_TIMEOUT_MILLIS;
    assertRequires(1, "", new JobEvent.SubmitJob("r", with(timeout, timeout.usual())));
    assertRequires(4, "alignmentTimeoutMillis", new JobEvent.SubmitJob("r", with(timeout, 0)));
  }

  @Test
  void theHighestLevelInAnEventCounts() {
    RestoreWish operator = RestoreWish.continuing(List.of("gone"));
    assertRequires(5, FIXED, new JobEvent.SubmitJob("r", withFixedSource(), operator));
    RestoreWish state = RestoreWish.continuing(List.of("read/position"));
    assertRequires(
        6, "dropping a single state", new JobEvent.SubmitJob("r", withFixedSource(), state));
  }

  @Test
  void aJobOfAnotherClusterRequiresTheLevelOfItsSpecification() {
    ForeignCheckpoint from =
        new ForeignCheckpoint(
            "file:///old",
            "jobs/1",
            "cluster-old",
            JOB,
            new CheckpointId(1),
            new Attempt(1),
            new CounterFloors(1, 1),
            List.of(SnapshotHandle.inline(new byte[] {1}, 1)));
    assertRequires(1, "", new JobEvent.RestoreJob("r", PLAIN, from));
    assertRequires(5, FIXED, new JobEvent.RestoreJob("r", withFixedSource(), from));
    JobSpec goal = with(Setting.OVERHEAD_PERCENT, 2);
    assertRequires(5, "overheadPercent", new JobEvent.RestoreJob("r", goal, from));
  }
}
