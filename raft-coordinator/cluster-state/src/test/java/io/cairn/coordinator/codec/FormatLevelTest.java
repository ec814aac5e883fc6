package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobLoad;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Library;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.RequestContext;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Scaling;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FormatLevelTest {
  private static ClusterState at(int level) {
    if (level == 13) {
      return SeveralJobs.withAllOfLevel13().state();
    }
    List<Event> events = new ArrayList<>(List.of(new MemberEvent.Bootstrap("cluster-1")));
    if (level > FormatLevel.FIRST) {
      events.add(new MemberEvent.FormatRaised(level));
    }
    if (level >= 5) {
      events.addAll(jobWithAGoalOfWhichARegionIsDown());
    }
    if (level >= 6) {
      events.addAll(newCodeWithoutOneOfItsStates());
    }
    if (level >= 7) {
      var override = new BadRecordOverride("read", BadRecordOverride.Action.DEAD_LETTER, 5, "ada");
      events.add(new JobEvent.BadRecordsOverridden("bad", new JobId(3), override));
    }
    if (level >= 8) {
      events.addAll(chainsThatFillAnAgent());
    }
    if (level >= 9) {
      events.add(
          new AgentEvent.RegisterAgent(
              new AgentId("a4"), "n4", "h", 1, 1, SalvageWait.NONE, "west", ""));
      events.add(Samples.settings(4, "standby", Setting.STANDBY_COPIES, 1L));
    }
    if (level >= 10) {
      events.add(new JobEvent.SubmitJob("libraries", jobWithLibraries()));
    }
    if (level >= 11) {
      events.addAll(upgrades());
    }
    if (level >= 12) {
      events.addAll(aScaledJobOnAStoppingAgent());
    }
    return StateMachine.apply(ClusterState.empty(), new Batch(5, 1_700_000_000_000L, events))
        .next();
  }

  static List<Event> aScaledJobOnAStoppingAgent() {
    Placement place = new Placement(new AgentId("a6"), new Incarnation(6));
    JobLoad load =
        new JobLoad(List.of(new JobLoad.OfOperator(990, 1, 800, 700, 5, 1_500)), 6, true);
    Scaling scaling =
        new Scaling(
            List.of(1),
            List.of(load),
            2,
            List.of(400),
            List.of(3),
            new Scaling.Trial(List.of(1), 6),
            4,
            3,
            "reason",
            new Scaling.Trouble("cause", "remedy"));
    return List.of(
        Samples.register("a6", "n6", 8),
        new JobEvent.SubmitJob("scaled", Samples.sourceOnly("scaled")),
        Samples.settings(7, "range", Setting.MAX_PARALLELISM, 4L, Setting.JOB_LIST, 1L),
        Samples.start(7, 0, 0, 1, place),
        new JobEvent.LoadMeasured(new JobId(7), new Attempt(1), scaling),
        new AgentEvent.AgentStopping(place.agent(), place.incarnation()));
  }

  @Test
  void aSnapshotOfLevel12HasWhatScalingRemembersAndWhoIsStopping() throws Exception {
    ClusterState state =
        SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-level-12.txt")));

    Scaling scaling = state.existing(new JobId(7)).scaling();
    assertEquals(1_500, scaling.recent().get(0).operators().get(0).pressure());
    assertEquals("remedy", scaling.trouble().remedy());
    assertTrue(state.agent(new AgentId("a6")).stopping());
  }

  @Test
  void aSnapshotOfLevel13HasTheHistoryOfNamesAndTheClaimsToSlots() throws Exception {
    ClusterState state =
        SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-level-13.txt")));

    assertEquals(at(13), state);
    assertEquals(7, state.limits().names());
    assertEquals(1, state.names().get("forgotten").output().checkpoint().value());
    JobState saved = state.existing(new JobId(2));
    assertEquals(1, saved.savepoints().committedByOther().value());
    assertEquals(
        1,
        RequestContext.of(saved.completed().get(0)).settings().get(Setting.SCALING_SPARE_AGENTS));
    assertTrue(state.jobNamed("displaced").attempt().displaced());
    assertEquals(List.of(3, 3, 3), state.jobNamed("restored").savepoints().foreignParallelism());
  }

  static JobSpec jobWithLibraries() {
    OperatorNode limited = new OperatorNode("read", OperatorNode.Kind.SOURCE, 2, false, 4);
    return Samples.spec("libraries", new JobGraph(List.of(limited), List.of(), 8), Samples.POLICY)
        .withLibraries(
            List.of(new Library("b".repeat(64), 4, "b.jar"), new Library("a".repeat(64), 0, "")));
  }

  /** Job 6 is rescaled and upgraded. Its second upgrade is rolled back. */
  static List<Event> upgrades() {
    Placement place = new Placement(new AgentId("a5"), new Incarnation(5));
    JobSpec first = Samples.sourceOnly("upgraded");
    JobSpec second = Samples.withJar(first, '2');
    JobSpec third = Samples.withJar(first, '3');
    List<Event> events = new ArrayList<>();
    events.add(Samples.register("a5", "n5", 8));
    events.add(new JobEvent.SubmitJob("upgraded", first));
    events.addAll(attemptWithCheckpoint(1, 1, place));
    events.add(new JobEvent.RescaleJob("wider", new JobId(6), 2, new TreeMap<>(), "ada"));
    events.add(new JobEvent.RestartJob("now", new JobId(6), "ada"));
    events.addAll(attemptWithCheckpoint(2, 2, place));
    events.add(Samples.upgrade(6, "second", second, "read/position"));
    events.add(Samples.request(6, CheckpointKind.UPGRADE, ""));
    events.addAll(
        List.of(
            Samples.inlineAck(6, 2, 0, 3), Samples.inlineAck(6, 2, 1, 3), Samples.durable(6, 3)));
    events.add(Samples.start(6, 2, 3, 1, place));
    events.add(Samples.status(6, 3, 0, TaskPhase.RUNNING, 0));
    events.add(Samples.request(6, CheckpointKind.PERIODIC, ""));
    events.addAll(List.of(Samples.inlineAck(6, 3, 0, 4), Samples.durable(6, 4)));
    events.add(new JobEvent.RestartJob("again", new JobId(6), "ada"));
    events.add(
        Samples.upgrade(6, "third", third, List.of("read/count"), Map.of(Setting.RETAINED, 5L)));
    events.add(Samples.start(6, 3, 4, 1, place));
    events.add(Samples.status(6, 4, 0, TaskPhase.RUNNING, 0));
    events.add(new VersionEvent.ChangeOverdue(new JobId(6)));
    events.add(Samples.status(6, 4, 0, TaskPhase.FAILED, 0));
    return events;
  }

  private static List<Event> attemptWithCheckpoint(int number, int tasks, Placement place) {
    List<Event> events = new ArrayList<>();
    events.add(Samples.start(6, number - 1, number - 1, tasks, place));
    for (int task = 0; task < tasks; task++) {
      events.add(Samples.status(6, number, task, TaskPhase.RUNNING, 0));
    }
    events.add(Samples.request(6, CheckpointKind.PERIODIC, ""));
    for (int task = 0; task < tasks; task++) {
      events.add(Samples.inlineAck(6, number, task, number));
    }
    events.add(Samples.durable(6, number));
    return events;
  }

  private static List<Event> jobWithAGoalOfWhichARegionIsDown() {
    List<Event> events = new ArrayList<>();
    events.add(Samples.register("a1", "n1", 4));
    events.add(new JobEvent.SubmitJob("submit", Samples.apart("job", 2)));
    events.add(
        Samples.settings(
            1, "goal", Setting.RECOVERY_GOAL_MILLIS, 30_000L, Setting.OVERHEAD_PERCENT, 2L));
    events.add(Samples.start(1, 0, 0, 4, Scenario.PLACE));
    for (int task = 0; task < 4; task++) {
      events.add(Samples.status(1, 1, task, TaskPhase.RUNNING, 0));
    }
    events.add(Samples.status(1, 1, 0, TaskPhase.FAILED, 0));
    return events;
  }

  private static List<Event> newCodeWithoutOneOfItsStates() {
    Placement place = new Placement(new AgentId("a2"), new Incarnation(2));
    return List.of(
        Samples.register("a2", "n2", 4),
        new JobEvent.SubmitJob("first", Samples.sourceOnly("changed")),
        Samples.start(2, 0, 0, 1, place),
        Samples.status(2, 1, 0, TaskPhase.RUNNING, 0),
        Samples.request(2, CheckpointKind.PERIODIC, ""),
        Samples.inlineAck(2, 1, 0, 1),
        Samples.durable(2, 1),
        new JobEvent.StopJob("stop", new JobId(2), StopMode.CANCEL),
        new JobEvent.SubmitJob(
            "second",
            Samples.sourceOnly("changed"),
            RestoreWish.continuing(List.of("read/position"))));
  }

  /** Three tasks in two chains get the two slots of agent a3, and then one of them fails. */
  private static List<Event> chainsThatFillAnAgent() {
    JobGraph graph =
        new JobGraph(
            List.of(
                OperatorNode.of("read", OperatorNode.Kind.SOURCE, 1),
                OperatorNode.of("write", OperatorNode.Kind.SINK, 1),
                OperatorNode.of("late", OperatorNode.Kind.SINK, 1)),
            List.of(
                new Edge("read", "write", Edge.Partitioning.FORWARD),
                new Edge("read", "late", Edge.Partitioning.FORWARD, true, "too-late")),
            8);
    return List.of(
        Samples.register("a3", "n3", 2),
        new JobEvent.SubmitJob("chains", Samples.spec("chains", graph, Samples.POLICY)),
        Samples.start(4, 0, 0, 3, new Placement(new AgentId("a3"), new Incarnation(3))),
        Samples.status(4, 1, 0, TaskPhase.FAILED, 0));
  }

  private static byte[] snapshot(ClusterState state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SnapshotCodec.write(state, out);
    return out.toByteArray();
  }

  private static byte[] golden(String name) throws IOException {
    try (InputStream in = FormatLevelTest.class.getResourceAsStream("/golden/" + name)) {
      return HexFormat.of()
          .parseHex(new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip());
    }
  }

  /** With {@code -Dcairn.reference=write}, writes the golden file of the level in development. */
  @BeforeAll
  static void writeTheNewestSnapshotIfAsked() throws IOException {
    if ("write".equals(System.getProperty("cairn.reference"))
        && FormatLevel.NEWEST > ReleasedFieldsTest.RELEASED_LEVEL) {
      Files.writeString(
          Path.of("src/test/resources/golden/snapshot-level-" + FormatLevel.NEWEST + ".txt"),
          HexFormat.of().formatHex(snapshot(at(FormatLevel.NEWEST))) + "\n");
    }
  }

  /** Whoever goes back to the release before finds files that it can read. */
  @Test
  void untilTheLevelIsRaisedSnapshotsAreThoseOfTheFirstRelease() throws Exception {
    assertEquals(
        HexFormat.of().formatHex(golden("snapshot-level-1.txt")),
        HexFormat.of().formatHex(snapshot(at(FormatLevel.FIRST))));
  }

  @Test
  void snapshotsOfLaterLevelsOpenWhole() throws Exception {
    for (int level = FormatLevel.FIRST + 1; level <= FormatLevel.NEWEST; level++) {
      byte[] written = golden("snapshot-level-" + level + ".txt");
      ClusterState state = SnapshotCodec.read(new ByteArrayInputStream(written));
      assertEquals(level, state.members().format());
      assertEquals(at(level).stateHash(), state.stateHash());
      assertNotEquals(at(level - 1).stateHash(), state.stateHash());
    }
  }

  @Test
  void fromLevel6OnNewCodeHasToShowThatItFitsItsState() {
    RestoreOrigin origin = at(6).job(new JobId(3)).savepoints().origin();
    assertTrue(origin.unproven());
    assertEquals(List.of("read/position"), origin.droppedStates());
  }

  @Test
  void aSnapshotOfLevel8HasTheDetailsOfEdgesAndTheTimeOfAReason() throws Exception {
    JobState job =
        SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-level-8.txt")))
            .existing(new JobId(4));
    assertEquals(
        new Edge("read", "late", Edge.Partitioning.FORWARD, true, "too-late"),
        job.spec().graph().edges().get(1));
    assertEquals(1_700_000_000_000L, job.counters().reasonWallMillis());
  }

  @Test
  void aSnapshotOfLevel9HasZonesAndStandbyCopies() throws Exception {
    ClusterState state =
        SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-level-9.txt")));
    assertEquals("west", state.agent(new AgentId("a4")).zone());
    assertEquals("127.0.0.1", state.agent(new AgentId("a3")).zoneOrHost());
    assertTrue(state.existing(new JobId(4)).policy().hasStandbys());
  }

  @Test
  void aSnapshotOfLevel10HasLibrariesInTheirOrderAndAMaximumParallelism() throws Exception {
    JobSpec spec =
        SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-level-10.txt")))
            .existing(new JobId(5))
            .spec();
    assertEquals(
        List.of("libraries/" + "b".repeat(64) + "-4.jar", "libraries/" + "a".repeat(64) + "-0.jar"),
        spec.libraries().stream().map(Library::path).toList());
    assertEquals("b.jar", spec.libraries().get(0).name());
    assertEquals(4, spec.graph().operators().get(0).maxParallelism());
  }

  @Test
  void aSnapshotOfLevel11HasTheVersionThatTookEachCheckpoint() throws Exception {
    JobState job =
        SnapshotCodec.read(new ByteArrayInputStream(golden("snapshot-level-11.txt")))
            .existing(new JobId(6));

    assertEquals(
        List.of("0 with 1", "0 with 2", "0 with 2", "2 with 1"),
        job.checkpoints().all().entries().values().stream()
            .map(job::specOf)
            .map(spec -> spec.jarSha256().charAt(0) + " with " + spec.graph().taskCount())
            .toList());
    assertEquals(Set.of("read/position"), job.versions().of(new Attempt(2)).dropped());
    assertEquals("read/0 failed: why", job.versions().upgrade().reason());
    assertEquals("2".repeat(64), job.spec().jarSha256());
  }

  @Test
  void theLevelOnlyGrows() {
    ClusterState state = at(2);
    Batch again =
        new Batch(0, 0, List.of(new MemberEvent.FormatRaised(1), new MemberEvent.FormatRaised(2)));
    assertEquals(2, StateMachine.apply(state, again).next().members().format());
  }

  @Test
  void aReplicaThatDoesNotKnowTheLevelSaysWhatToDo() {
    Event raised = new MemberEvent.FormatRaised(FormatLevel.NEWEST + 1);
    byte[] bytes = LogCodec.encode(new Batch(0, 0, List.of(raised)));
    CorruptEntry e = assertThrows(CorruptEntry.class, () -> LogCodec.decode(bytes));
    assertTrue(e.getMessage().contains("run the release of the other coordinators"), e.toString());
  }
}
