package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.Ack;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.GatedWalk;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.SeveralJobs;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.failure.Failure;
import io.cairn.coordinator.state.failure.FailureHistory;
import io.cairn.coordinator.state.failure.JobCause;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.model.BadRecordOverride;
import io.cairn.coordinator.state.model.ClockJump;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.CommittedOutput;
import io.cairn.coordinator.state.model.CutReturn;
import io.cairn.coordinator.state.model.ForgottenName;
import io.cairn.coordinator.state.model.JobSavepoints;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Operation;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.Probation;
import io.cairn.coordinator.state.model.RequestLog;
import io.cairn.coordinator.state.model.RestoreOrigin;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.UpgradeRequest;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.model.VersionStep;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.protocol.FormatLevel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * docs/coordinator.proto is true. The build compiles it with protoc, and here protobuf's own
 * decoder reads what our codecs wrote: the golden files, and random walks at every format level.
 * The same bytes show that nothing is written below the level that its field declares.
 */
class SchemaDecodingTest {
  private static final int SEEDS_PER_LEVEL = Boolean.getBoolean("cairn.full") ? 5 : 1;
  private static final int EVENTS = 1_000;
  private static final int SNAPSHOT_EVERY = 100;

  private final ProtocDecoder decoder = new ProtocDecoder();

  @Test
  void protobufReadsAllThatIsStoredAndMeetsEveryField() throws IOException {
    readGoldenFiles();
    for (int level = FormatLevel.FIRST; level <= FormatLevel.NEWEST; level++) {
      for (int seed = 0; seed < SEEDS_PER_LEVEL; seed++) {
        walk(level, 100L * level + seed);
      }
    }
    GatedWalk scripted = new GatedWalk(0, FormatLevel.NEWEST);
    for (Event event : rareEvents()) {
      read(event);
      scripted.apply(event);
      decoder.snapshot(snapshot(scripted.state()));
    }
    for (Event event : eventsOfVersions(new JobId(1), Samples.pipeline("job", 1).graph())) {
      read(event);
    }
    read(new JobEvent.SubmitJob("listed", Samples.sourceOnly("listed"), null, "ci"));
    for (Object record : rareRecords(scripted.state().existing(new JobId(1)))) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      SnapshotRecords.write(record, out);
      decoder.snapshotRecords(out.toByteArray());
    }
    for (Event event : ExclusionFormatTest.events()) {
      read(event);
    }
    decoder.snapshot(snapshot(ExclusionFormatTest.state()));
    for (Event event : PoolFormatTest.events()) {
      read(event);
    }
    decoder.snapshot(snapshot(PoolFormatTest.state()));
    for (Event event : KillFormatTest.events()) {
      read(event);
    }
    decoder.snapshot(snapshot(KillFormatTest.state()));
    for (Event event : Level16FormatTest.events()) {
      read(event);
    }
    decoder.snapshot(snapshot(Level16FormatTest.state()));
    decoder.metadata(Level16FormatTest.metadata());
    for (Event event : TimelineFormatTest.events()) {
      read(event);
    }
    GatedWalk ofLevel13 = new GatedWalk(0, FormatLevel.NEWEST);
    for (Event event : SeveralJobs.withAllOfLevel13().applied()) {
      read(event);
      ofLevel13.apply(event);
      decoder.snapshot(snapshot(ofLevel13.state()));
    }
    readRestoredLog();
    assertEquals(Set.of(), decoder.fieldsNeverMet(), "add them to rareEvents or rareRecords");
  }

  private void readRestoredLog() throws IOException {
    List<String> log = GoldenFilesTest.lines("log-restored.txt");
    ClusterState state = ClusterState.empty();
    for (String line : log.subList(0, log.size() - 1)) {
      byte[] entry = HexFormat.of().parseHex(line);
      assertWithin(RuleLevel.OLD_LOGS, decoder.logEntry(entry));
      state = StateMachine.apply(state, LogCodec.decode(entry)).next();
      decoder.snapshot(snapshot(state));
    }
    byte[] entry = golden("log-deleted.txt");
    assertWithin(RuleLevel.OLD_LOGS, decoder.logEntry(entry));
    var deleted = new OldLogEvent.DeletedCheckpoint(new JobId(1), new CheckpointId(3));
    assertEquals(
        List.of(new OldLogEvent.AdoptionEnded("", List.of(deleted))),
        LogCodec.decode(entry).events());
  }

  private void readGoldenFiles() throws IOException {
    List<String> log = GoldenFilesTest.lines("log-v1.txt");
    for (String entry : log.subList(0, log.size() - 1)) {
      assertWithin(1, decoder.logEntry(HexFormat.of().parseHex(entry)));
    }
    for (String file : GoldenFilesTest.lines("metadata-v1.txt")) {
      assertWithin(1, decoder.metadata(HexFormat.of().parseHex(file)));
    }
    decoder.snapshot(golden("snapshot-v1.txt")).forEach(record -> assertWithin(1, record));
    for (int level = FormatLevel.FIRST; level <= FormatLevel.NEWEST; level++) {
      for (DynamicMessage record : decoder.snapshot(golden("snapshot-level-" + level + ".txt"))) {
        assertWithin(level, record);
      }
    }
  }

  private static byte[] golden(String name) throws IOException {
    return HexFormat.of().parseHex(String.join("", GoldenFilesTest.lines(name)));
  }

  /** A cluster that stays at one level, and logs only the events that this level allows. */
  private void walk(int level, long seed) throws IOException {
    GatedWalk walk = new GatedWalk(seed, level);
    for (int i = 1; i <= EVENTS; i++) {
      try {
        Event event = walk.propose();
        if (read(event) <= level) {
          walk.apply(event);
        }
        if (i % SNAPSHOT_EVERY == 0) {
          decoder.snapshot(snapshot(walk.state())).forEach(record -> assertWithin(level, record));
        }
      } catch (AssertionError e) {
        throw new AssertionError("level %d, seed %d, event %d".formatted(level, seed, i), e);
      }
    }
    assertEquals(level, walk.state().members().format());
  }

  /** Decodes an event, and returns its level, on which the bytes and RequiredLevel must agree. */
  private int read(Event event) throws IOException {
    int level = decoder.levelOf(decoder.logEntry(entry(event)));
    assertEquals(level, RequiredLevel.of(event).level(), event::toString);
    return level;
  }

  private void assertWithin(int level, DynamicMessage message) {
    assertTrue(decoder.levelOf(message) <= level, () -> "above level " + level + ": " + message);
  }

  private static byte[] entry(Event event) {
    return LogCodec.encode(new Batch(5, 6, List.of(event)));
  }

  private static byte[] snapshot(ClusterState state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SnapshotCodec.write(state, out);
    return out.toByteArray();
  }

  /** Records of a snapshot with fields that a short walk cannot be relied on to reach. */
  private static List<Object> rareRecords(JobState job) {
    JobSavepoints.Stop postponed = new JobSavepoints.Stop("nightly", "ada", 10_000);
    return List.of(
        job.withBudget(job.budget().killingAgents()),
        TimelineFormatTest.largest(),
        new SnapshotRecords.Header(
            2, "c", 0, 0, 0, 0, 0, 0, 15, null, List.of(), new ClockJump(7, -60_000), List.of()),
        new SnapshotRecords.Header(
            2,
            "c",
            0,
            0,
            0,
            0,
            0,
            0,
            16,
            null,
            List.of(),
            null,
            List.of(
                Operation.begun(1, "r", Operation.Kind.RESCALE, "ada", 5)
                    .with()
                    .endedWallMillis(6)
                    .job(1)
                    .agent("a1")
                    .checkpoint(2)
                    .upgrade(3)
                    .attempt(4)
                    .parallelism(List.of(2))
                    .done()
                    .failed(new JobCause(JobCause.Code.TASK_FAILED, "a1", "count/0"), "no"))),
        job.withCounters(
            job.counters()
                .withCause(JobCause.of(JobCause.Code.USER))
                .withHistory(
                    FailureHistory.NONE.plus(
                        Failure.once(
                                "count",
                                "no",
                                "",
                                new Failure.Occurrence(1, job.attemptNumber(), "", "", 0, 0))
                            .withCause(new JobCause(JobCause.Code.STORE_OUTAGE, "a1", "out/0"))))),
        new LeaderChange(2, 2, "c2", 7, "c1 died", 150, true),
        new ForgottenName(
            "ended",
            job.id(),
            new CommittedOutput("cluster-1", job.id(), new CheckpointId(1), true),
            "payments"),
        job.withListOwner("ci"),
        new RequestLog.Answer(1, "key", new Outcome.Ignored("late")),
        new SnapshotRecords.Segments(List.of(), List.of(Samples.segment(1, 1, "lost"))),
        job.withSavepoints(job.savepoints().withStop(postponed)),
        withVersions(job));
  }

  private static JobState withVersions(JobState job) {
    var names = new TreeSet<>(Set.of("read"));
    var previous =
        new PreviousVersion(
            2, job.spec(), job.id(), new CheckpointId(1), names, 5, 6, 1, true, true);
    Upgrade upgrade =
        job.versions()
            .upgrade()
            .withProbation(new Probation(7, names))
            .withCutGivenUp(true)
            .withStateUnfit(true)
            .withRequestedElapsedMillis(3)
            .withToCut(
                new CutReturn(new RestoreOrigin(job.id(), new CheckpointId(1), names, false), true))
            .withWasEnded(true);
    return job.withVersions(
        job.versions()
            .continuing(Attempt.NONE)
            .with(upgrade)
            .with(new VersionHistory(List.of(previous))));
  }

  private static List<Event> eventsOfVersions(JobId job, JobGraph graph) {
    Attempt attempt = new Attempt(1);
    var back = new VersionStep(1, true, true);
    return List.of(
        new VersionEvent.UpgradeJob(
            "back",
            job,
            new UpgradeRequest(
                Samples.spec("job", graph, Samples.POLICY),
                List.of(),
                new TreeMap<>(),
                9,
                "ada",
                8,
                back)),
        new JobEvent.SubmitJob(
            "back",
            Samples.spec("job", graph, Samples.POLICY.with(Setting.ROLLBACK_WINDOW_MILLIS, 5)),
            RestoreWish.continuing(List.of()).withStep(back)),
        new VersionEvent.OperatorsTried(job, attempt, List.of("read")),
        new VersionEvent.CutGivenUp(job, attempt),
        new VersionEvent.CutExpired(job),
        new VersionEvent.UpgradeWithdrawn("never", job, 1, "ada"),
        new VersionEvent.ReturnToCut("cut", job, 1, "ada", 9, 8));
  }

  /** The life of one job, with fields that a short walk cannot be relied on to reach. */
  private static List<Event> rareEvents() {
    JobId job = new JobId(1);
    Attempt attempt = new Attempt(1);
    CheckpointId checkpoint = new CheckpointId(1);
    OperatorNode fixed =
        new OperatorNode(
            "read", OperatorNode.Kind.SOURCE, 1, true, 0, 1, true, true, "Source", false);
    JobGraph graph = new JobGraph(List.of(fixed), List.of(), 8);
    JobGraph marked = new JobGraph(List.of(fixed.withBeginsAgain(true)), List.of(), 8);
    JobGraph withSideOutput =
        new JobGraph(
            List.of(fixed, OperatorNode.of("write", OperatorNode.Kind.SINK, 1)),
            List.of(new Edge("read", "write", Edge.Partitioning.FORWARD, true, "late")),
            8);
    SnapshotHandle handle = SnapshotHandle.inline(new byte[] {1}, 1);
    SnapshotStats stats =
        SnapshotStats.of(LongStream.rangeClosed(1, SnapshotStats.COUNT).toArray());
    var skip = new BadRecordOverride("read", BadRecordOverride.Action.SKIP, 5, "ada");
    return List.of(
        Samples.register("a1", "n1", 4),
        new JobEvent.SubmitJob("submit", Samples.spec("job", graph, Samples.POLICY)),
        Samples.start(1, 0, 0, 1, Scenario.PLACE),
        Samples.status(1, 1, 0, TaskPhase.RUNNING, 0),
        Samples.request(1, CheckpointKind.PERIODIC, ""),
        new CheckpointEvent.AckRun(job, attempt, checkpoint, List.of(new Ack(0, handle, stats))),
        new CheckpointEvent.CheckpointComplete(job, attempt, 0, checkpoint, handle, stats),
        new JobEvent.BadRecordsOverridden("bad", job, skip),
        new JobEvent.SubmitJob("refused", Samples.spec("marked", marked, Samples.POLICY)),
        new CheckpointEvent.FilesMissing(job, List.of(Samples.segment(1, 1, "lost"))),
        new AgentEvent.AgentRemoved("remove", new AgentId("a2"), "ada"),
        new AgentEvent.RegisterAgent(
            new AgentId("a3"), "n3", "h", 1, 1, SalvageWait.NONE, "west", ""),
        new JobEvent.SubmitJob(
            "copied",
            Samples.spec("copied", graph, Samples.POLICY.with(Setting.STANDBY_COPIES, 1))),
        new JobEvent.SubmitJob("libraries", FormatLevelTest.jobWithLibraries()),
        Samples.upgrade(1, "upgrade", Samples.spec("job", graph, Samples.POLICY), "read/position"),
        new VersionEvent.ChangeOverdue(job),
        new JobEvent.JobHeld(job, new Attempt(3), "3 agents ran out of memory"),
        new CheckpointEvent.BackupEnded(job, true),
        new CheckpointEvent.BackupEnded(job, false),
        new CheckpointEvent.CheckpointsDeleted("delete", job, checkpoint, true),
        new MemberEvent.EventsRefused("7-0a1b2c3d", List.of(new MemberEvent.EventPosition(7, 1))),
        new JobEvent.SubmitJob(
            "scaled",
            Samples.spec(
                "scaled",
                graph,
                Samples.POLICY
                    .with(Setting.MIN_PARALLELISM, 2)
                    .with(Setting.SCALING_ADVICE_ONLY, 1)
                    .with(Setting.SCALING_INTERVAL_MILLIS, 5_000)
                    .with(Setting.SCALE_DOWN_DELAY_MILLIS, 60_000))),
        FormatLevelTest.aScaledJobOnAStoppingAgent().get(4),
        FormatLevelTest.aScaledJobOnAStoppingAgent().get(5),
        new JobEvent.SubmitJob("side", Samples.spec("side", withSideOutput, Samples.POLICY)),
        failure(job, attempt, checkpoint),
        new CheckpointEvent.AbortCheckpoint(
            job, checkpoint, AbortReason.TIMEOUT, "why", 0, "", "", true));
  }

  private static Event failure(JobId job, Attempt attempt, CheckpointId checkpoint) {
    return new JobEvent.TaskStatusUpdate(
        job,
        attempt,
        0,
        TaskPhase.FAILED,
        checkpoint,
        "why",
        SalvageWait.NONE,
        true,
        true,
        "trace",
        true,
        false);
  }

  @Test
  void valuesAppearUnderTheNamesOfTheirComponents() throws IOException {
    Event lost =
        new AgentEvent.AgentLost(
            new AgentId("a1"), new Incarnation(7), new SalvageWait(900, 80), true);
    assertEquals(
        "version: 1 elapsed_millis: 5 wall_millis: 6 events { agent_lost { agent: \"a1\""
            + " incarnation: 7 salvage_at_most_millis: 900 stopped: true"
            + " salvage_at_least_millis: 80 } }",
        TextFormat.shortDebugString(decoder.logEntry(entry(lost))));
  }

  @Test
  void bytesThatTheSchemaDoesNotDescribeAreNoticed() {
    assertNoticed("2203" + "980101", "LogEvent has the unknown fields [19]");
    assertNoticed("2204" + "6a021863", "StopMode has no constant 99");
    assertNoticed("1000", "protobuf writes other bytes");
  }

  private void assertNoticed(String hex, String complaint) {
    AssertionError e =
        assertThrows(AssertionError.class, () -> decoder.logEntry(HexFormat.of().parseHex(hex)));
    assertTrue(e.getMessage().startsWith(complaint), e.getMessage());
  }
}
