package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.snapshot.SnapshotHandle;
import io.cairn.coordinator.protocol.snapshot.SnapshotStats;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.TimelineEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.Timeline;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private static final long HOUR = 3_600_000;
  private ClusterState state = ClusterState.empty();
  private long now = 1_800_000_000_000L;

  private void apply(long afterMillis, Event... events) {
    now += afterMillis;
    Step step = StateMachine.apply(state, new Batch(afterMillis, now, List.of(events)));
    step.outcomes().forEach(outcome -> assertTrue(outcome.isAccepted(), outcome::toString));
    state = step.next();
  }

  @BeforeEach
  void twoJobsRun() {
    apply(0, new MemberEvent.Bootstrap("c"), new MemberEvent.LeaderStarted(1, "c1"));
    apply(5, Samples.register("a1", "n1", 8));
    apply(5, new MemberEvent.FormatRaised(RuleLevel.TIMELINE));
    for (String name : List.of("noisy", "quiet")) {
      apply(
          5,
          new JobEvent.SubmitJob(name, Samples.sourceOnly(name)),
          new TimelineEvent.RequestedBy("ada"));
      start(name);
    }
  }

  private void start(String name) {
    JobState job = state.jobNamed(name);
    apply(
        10_000,
        new JobEvent.StartAttempt(
            job.id(), job.attemptNumber(), job.newestCompleted(), List.of(Scenario.PLACE)));
    report(name, TaskPhase.RUNNING, "");
  }

  private void report(String name, TaskPhase phase, String why) {
    JobState job = state.jobNamed(name);
    apply(
        5,
        new JobEvent.TaskStatusUpdate(
                job.id(), job.attemptNumber(), 0, phase, CheckpointId.NONE, "")
            .withTexts(why, why));
  }

  private void checkpoint(long millis) {
    JobState job = state.jobNamed("noisy");
    apply(1_000, new CheckpointEvent.CheckpointRequest(job.id(), CheckpointKind.PERIODIC, ""));
    CheckpointId id = state.jobNamed("noisy").lastCheckpoint();
    apply(
        millis,
        new CheckpointEvent.CheckpointComplete(
            job.id(),
            job.attemptNumber(),
            0,
            id,
            SnapshotHandle.inline(new byte[1], 1),
            SnapshotStats.of(0, 1, millis)),
        new CheckpointEvent.MetadataDurable(job.id(), id, 100, 1));
    for (CheckpointState old : state.jobNamed("noisy").discardable()) {
      apply(0, new CheckpointEvent.FilesDeleted(job.id(), List.of(), List.of(old.id())));
    }
  }

  private List<String> after(long sequence) {
    return state.timeline().entries().tailMap(sequence, false).values().stream()
        .map(
            one ->
                String.join("|", one.kind().word(), one.job(), one.member(), one.who(), one.text()))
        .toList();
  }

  @Test
  void itBeginsWithWhatTheOlderHistoriesKnow() {
    assertEquals(
        List.of(
            "leader||c1||leads in term 1",
            "agent||a1||joined with 8 slots",
            "member||||the cluster has moved to format level 14",
            "command|noisy||ada|submit",
            "job|noisy|||runs, in attempt 1"),
        after(0).subList(0, 5));
  }

  @Test
  void aRepeatedRequestIsOneCommand() {
    long before = state.timeline().sequence();
    Event stop = new JobEvent.StopJob("r", new JobId(2), StopMode.CANCEL);
    apply(
        5, stop, new TimelineEvent.RequestedBy("bob"), stop, new TimelineEvent.RequestedBy("bob"));
    assertEquals(
        List.of(
            "command|quiet||bob|stop (cancel)", "job|quiet|||is CANCELLED: cancelled by a person"),
        after(before));
  }

  @Test
  void aLostAgentIsNamedAsTheCauseOfEachRestart() {
    long before = state.timeline().sequence();
    apply(
        5,
        new AgentEvent.AgentLost(
            Scenario.PLACE.agent(), Scenario.PLACE.incarnation(), SalvageWait.NONE, false));
    assertEquals(
        List.of(
            "agent||a1||was lost",
            "restart|noisy|a1||restarts: agent a1 was lost",
            "restart|quiet|a1||restarts: agent a1 was lost"),
        after(before));
  }

  @Test
  void onlyAnUnusuallySlowCheckpointIsRecorded() {
    long before = state.timeline().sequence();
    LongStream.of(50, 50, 1_900, 50, 2_500).forEach(this::checkpoint);
    assertEquals(
        List.of("checkpoint|noisy|||checkpoint 5 was slow, and took 2.5 s"), after(before));
    LongStream.range(0, 9).forEach(i -> checkpoint(2_500));
    before = state.timeline().sequence();
    checkpoint(2_900);
    assertEquals(List.of(), after(before));
  }

  @Test
  @Tag("slow")
  void oneFailureOutlastsAHundredThousandCheckpointsAndFiveHundredRestartsOfAnotherJob() {
    report("quiet", TaskPhase.FAILED, "once");
    for (int restart = 0; restart < 500; restart++) {
      Timeline before = state.timeline();
      for (int i = 0; i < 200; i++) {
        checkpoint(20);
      }
      assertSame(before, state.timeline());
      report("noisy", TaskPhase.FAILED, "record " + restart);
      start("noisy");
    }
    List<TimelineEntry> restarts =
        state.timeline().entries().values().stream()
            .filter(one -> one.kind() == TimelineEntry.Kind.RESTART)
            .toList();
    assertEquals(
        List.of("quiet 1", "noisy 1", "noisy 1", "noisy 498"),
        restarts.stream().map(one -> one.job() + " " + one.count()).toList());
    assertTrue(restarts.get(0).text().endsWith("once"));
    assertTrue(restarts.get(3).text().endsWith("record 499"));
  }

  @Test
  void aFloodThatCannotBeFoldedPushesOutOnlyItself() {
    Timeline timeline = state.timeline();
    for (int i = 0; i < 10_000; i++) {
      timeline =
          timeline.record(
              TimelineEntry.of(now + i, TimelineEntry.Kind.RESTART, "x".repeat(500))
                  .withJob("noisy")
                  .withWho("user" + i));
    }
    assertTrue(timeline.entries().size() < 10_000);
    assertEquals(
        state.timeline().entries(), timeline.entries().headMap(state.timeline().sequence(), true));
  }

  @Test
  void itHoldsAWeekInWhichEachOfAHundredJobsHasAnEventEveryHour() {
    Timeline timeline = Timeline.EMPTY;
    for (int hour = 0; hour < 10 * 24; hour++) {
      for (int job = 0; job < 100; job++) {
        timeline =
            timeline.record(
                TimelineEntry.of(hour * HOUR, TimelineEntry.Kind.RESTART, "x".repeat(120))
                    .withJob("job" + job));
      }
    }
    assertTrue(timeline.entries().size() < 24_000);
    assertEquals(
        7 * 24 * 100,
        timeline.entries().values().stream()
            .filter(one -> one.firstWallMillis() >= 3 * 24 * HOUR)
            .count());
  }

  private List<String> restartsAfter(Stream<String> messages) {
    apply(5, new MemberEvent.FormatRaised(RuleLevel.CAREFUL_HEALING));
    messages.forEach(
        message -> {
          report("noisy", TaskPhase.FAILED, "IOException: \uFDD0" + message + "\uFDD1");
          start("noisy");
          checkpoint(10);
        });
    return state.timeline().entries().values().stream()
        .filter(one -> one.kind() == TimelineEntry.Kind.RESTART)
        .map(one -> one.count() + one.text().replaceAll(".*IOException:|[\uFDD0\uFDD1]", ""))
        .toList();
  }

  @Test
  void foldingKeepsDifferentCausesApart() {
    assertEquals(
        List.of("1 lock 1", "1 lock 2", "1 denied", "2 lock 4"),
        restartsAfter(Stream.of("lock 1", "lock 2", "lock 3", "denied", "lock 4")));
  }

  @Test
  void messagesThatAllDifferAreFoldedInTheEndAndTheEntrySaysSo() {
    List<String> all = restartsAfter(IntStream.range(0, 40).mapToObj(i -> "key" + i));
    assertEquals(
        List.of("1 key7", "32 key39 (the earlier ones differed)"), all.subList(7, all.size()));
  }
}
