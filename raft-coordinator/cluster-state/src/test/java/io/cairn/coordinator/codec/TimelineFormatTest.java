package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.AbortCause;
import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.model.CheckpointDigest;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.PathStep;
import io.cairn.coordinator.state.model.Timeline;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineFormatTest {
  /** A history with every field of the timeline. */
  static List<Event> events() {
    JobId job = new JobId(1);
    Attempt attempt = new Attempt(1);
    List<Event> events =
        new ArrayList<>(
            List.of(
                new MemberEvent.Bootstrap("cluster-1"),
                new MemberEvent.FormatRaised(RuleLevel.TIMELINE),
                new MemberEvent.LeaderStarted(2, "c2", "c1 died", 150, false),
                Samples.register("a1", "n1", 8),
                new JobEvent.SubmitJob("job", Samples.pipeline("job", 2)),
                new TimelineEvent.RequestedBy("ada"),
                new TimelineEvent.AlarmChanged(
                    "link a1", true, "job", "a1", "the alarm link has ended", 1)));
    int tasks = Samples.pipeline("job", 2).graph().taskCount();
    events.add(Samples.start(1, 0, 0, tasks, Scenario.PLACE));
    for (int task = 0; task < tasks; task++) {
      events.add(
          new JobEvent.TaskStatusUpdate(
              job, attempt, task, TaskPhase.RUNNING, CheckpointId.NONE, ""));
    }
    events.add(new CheckpointEvent.CheckpointRequest(job, CheckpointKind.PERIODIC, ""));
    events.add(
        new CheckpointEvent.AbortCheckpoint(
            job, new CheckpointId(1), AbortReason.PERSON, "enough", 1, "abort", "ada", false));
    return events;
  }

  /** An entry whose numbers are as long as they can be. */
  static TimelineEntry largest() {
    return largest(false);
  }

  private static TimelineEntry largest(boolean ofLevel16) {
    long most = Long.MAX_VALUE;
    long later = ofLevel16 ? most : 0;
    int many = Integer.MAX_VALUE;
    SnapshotStats stats = SnapshotStats.of(most, most, most, most, most, most, most, later, later);
    String text = "é".repeat(200);
    var task =
        new CheckpointDigest.NotableTask(many, text, many, text, "PENDING", most, stats, most);
    var digest =
        new CheckpointDigest(
            new CheckpointId(most),
            CheckpointKind.PERIODIC,
            new Attempt(most),
            new CheckpointId(most),
            most,
            most,
            many,
            many,
            many,
            most,
            stats,
            new AbortCause(AbortReason.TIMEOUT, text, many, text),
            List.of(task),
            ofLevel16
                ? List.of(new PathStep(PathStep.Phase.COMMIT, most, many, text, many, text))
                : List.of());
    return new TimelineEntry(
        most,
        most,
        most,
        most,
        TimelineEntry.Kind.CHECKPOINT,
        most,
        text,
        text,
        text,
        text,
        digest,
        text,
        true);
  }

  @Test
  void theTimelineIsReadFromTheLogAndFromASnapshot() throws IOException {
    ClusterState state = StateMachine.apply(ClusterState.empty(), new Batch(5, 7, events())).next();

    assertEquals(state, GoldenFilesTest.throughASnapshot("log-timeline.txt"));
    byte[] stored =
        HexFormat.of().parseHex(String.join("", GoldenFilesTest.lines("timeline-entry.txt")));
    assertEquals(largest(), SnapshotRecords.read(new ByteArrayInputStream(stored)));
  }

  @Test
  void aFullTimelineAddsAtMostFourMebibytesToASnapshot() throws IOException {
    ClusterState empty =
        ClusterState.empty().withMembers(MemberDirectory.EMPTY.withFormat(RuleLevel.TIMELINE));
    for (TimelineEntry entry : List.of(largest(), largest(true), largest().withCheckpoint(null))) {
      Timeline timeline = Timeline.EMPTY;
      for (int i = 0; i < 2_500; i++) {
        timeline = timeline.record(entry.withJob("job" + i));
      }
      long added = bytes(empty.withTimeline(timeline)) - bytes(empty);
      System.out.println("a full timeline adds " + added + " bytes");
      assertTrue(
          timeline.entries().size() < 2_500 && added > 3 << 20 && added <= 4 << 20,
          added + " bytes");
    }
  }

  private static long bytes(ClusterState state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SnapshotCodec.write(state, out);
    return out.size();
  }
}
