package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.leader.loop.LeaderLoop;
import io.cairn.coordinator.leader.loop.LeaderSettings;
import io.cairn.coordinator.leader.store.BlobOwnership;
import io.cairn.coordinator.leader.store.OrphanSweep;
import io.cairn.coordinator.leader.store.StoreThreads;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobFiles;
import io.cairn.coordinator.protocol.snapshot.MetadataStamp;
import io.cairn.coordinator.protocol.snapshot.SegmentPath;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.SuspendableLeader;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.member.CounterFloors;
import io.cairn.coordinator.state.model.ForeignCheckpoint;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.RestoreWish;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.coordinator.store.MetadataFiles;
import io.cairn.coordinator.store.StorePaths;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A leader's loop starts on a copy of a log, while the store has all that happened afterwards. */
@Tag("slow")
class OldLogTest {

  private static final JobId JOB = new JobId(1);
  private static final JobSpec SPEC = Samples.pipeline("orders", 1);

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final InMemoryReplicatedState log = new InMemoryReplicatedState();
  private final Scenario real = new Scenario();
  private final List<Event> events = new ArrayList<>();
  private final AtomicInteger refusals = new AtomicInteger();
  private volatile boolean unreachable;
  private SuspendableLeader replica;
  private LeaderLoop loop;
  private Term term;

  @BeforeEach
  void runAJob() throws IOException {
    happens(new MemberEvent.Bootstrap("cluster-x"));
    happens(new MemberEvent.FormatRaised(FormatLevel.NEWEST));
    happens(Samples.register("a1", "n1", 40));
    new BlobOwnership(store).check("cluster-x");
    submit(1, SPEC);
    checkpoint(1, true);
  }

  @AfterEach
  void stop() {
    if (loop != null) {
      loop.close();
    }
  }

  private void happens(Event event) {
    assertTrue(real.then(event).last().isAccepted(), () -> real.last().reason());
    events.add(event);
  }

  private void submit(long job, JobSpec spec) {
    happens(new JobEvent.SubmitJob("submit-" + job, spec));
    happens(Samples.start(job, 0, 0, spec.graph().taskCount(), Scenario.PLACE));
    for (int task = 0; task < spec.graph().taskCount(); task++) {
      happens(Samples.status(job, 1, task, TaskPhase.RUNNING, 0));
    }
  }

  private void checkpoint(long job, boolean published) throws IOException {
    happens(Samples.request(job, CheckpointKind.PERIODIC, ""));
    complete(job, published);
  }

  private void complete(long number, boolean published) throws IOException {
    JobId job = new JobId(number);
    CheckpointState open = real.state().existing(job).unfinished().get(0);
    long id = open.id().value();
    SegmentPath segment = Samples.segment(id, 1, "a1");
    store.overwrite(StorePaths.segment(job, segment), new byte[1]);
    for (int task = open.acks(); task < open.taskCount(); task++) {
      happens(Samples.ack(number, 1, task, id, List.of(segment)));
    }
    byte[] file = MetadataCodec.encode(real.state(), job, open.id());
    MetadataStamp stamp = MetadataCodec.stampOf(file);
    MetadataFiles files = new MetadataFiles(store);
    files.writePending(StorePaths.checkpoint(job, open), file);
    happens(new CheckpointEvent.MetadataDurable(job, open.id(), stamp.length(), stamp.crc32c()));
    if (published) {
      files.publish(StorePaths.checkpoint(job, open), stamp, () -> file);
    }
  }

  /** The coordinator's log ends here. */
  private void backUp() {
    var unused = log.applyAsOther(events);
    replica = SuspendableLeader.of(log, "c1", false);
  }

  private void lead() {
    InvocationHandler outage =
        (proxy, method, arguments) -> {
          if (unreachable) {
            refusals.incrementAndGet();
            throw new IOException("connection refused");
          }
          try {
            return method.invoke(store, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    BlobStore remote =
        (BlobStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BlobStore.class}, outage);
    loop =
        new LeaderLoop(
            replica,
            remote,
            StoreThreads.start(),
            new AgentLiveness(System::nanoTime),
            new LeaderSettings(600_000),
            System::nanoTime);
    loop.start((what, cause) -> fail(what, cause));
    term = log.takeLeadership();
  }

  private void awaitHeld() {
    Await.until(
        "the jobs have adopted their checkpoints",
        () -> log.state().oldLog() != null && log.state().oldLog().caughtUp());
  }

  private Outcome ask(Event event) {
    return log.propose(term, List.of(event)).join().get(0);
  }

  private JobState job(long id) {
    return log.state().existing(new JobId(id));
  }

  @Test
  void jobsAreHeldAtTheirNewestCheckpointUntilAUserContinuesThem() throws IOException {
    backUp();
    checkpoint(1, true);
    checkpoint(1, false);
    List<String> files = store.paths();
    lead();
    awaitHeld();

    assertEquals(JobStatus.HELD, job(1).status());
    assertEquals(3, job(1).newestCompleted().value());
    assertArrayEquals(
        store.read("jobs/1/checkpoints/3/_metadata.pending"),
        MetadataCodec.encode(log.state(), JOB, job(1).newestCompleted()));
    assertTrue(
        ask(new JobEvent.RestartJob("restart", JOB, "ada"))
            .reason()
            .contains("cairn cluster continue"));
    assertEquals(files, store.paths());

    assertTrue(ask(new OldLogEvent.JobsContinued("continue", "ada")).isAccepted());
    assertEquals(JobStatus.RESTARTING, job(1).status());
    assertEquals(1_000_003, job(1).lastCheckpoint().value());
    Await.until(
        "the checkpoint is published", () -> store.exists("jobs/1/checkpoints/3/_metadata"));
  }

  @Test
  void aJobThatWasReplacedKeepsItsSavepointAndLeavesItsNameToTheNewOne() throws IOException {
    backUp();
    happens(Samples.savepoint(1, "nightly", "save"));
    complete(1, true);
    happens(new JobEvent.StopJob("cancel", JOB, StopMode.CANCEL));
    JobSpec next = Samples.withJar(Samples.pipeline("orders", 2), 'b');
    submit(2, next);
    checkpoint(2, true);
    lead();
    awaitHeld();

    assertEquals(JobStatus.CANCELLED, job(1).status());
    assertEquals("nightly", job(1).existing(job(1).newestCompleted()).savepoint().name());
    assertEquals(JobStatus.HELD, job(2).status());
    assertEquals(next, job(2).spec());
  }

  @Test
  void aJobWhoseCheckpointsWereDeletedDoesNotRunAgain() throws IOException {
    backUp();
    submit(2, Samples.pipeline("other", 1));
    checkpoint(2, true);
    store.deleteTree("jobs/1");
    lead();
    awaitHeld();

    assertEquals(JobStatus.CANCELLED, job(1).status());
  }

  @Test
  void aPendingFileThatHasOutlivedItsCheckpointIsNotAdopted() throws IOException {
    backUp();
    checkpoint(1, true);
    checkpoint(1, false);
    store.delete(StorePaths.segment(JOB, Samples.segment(3, 1, "a1")));
    lead();
    awaitHeld();

    assertEquals(JobStatus.HELD, job(1).status());
    assertEquals(2, job(1).newestCompleted().value());
  }

  private void stopWithSavepoint() throws IOException {
    happens(new JobEvent.StopJob("stop", JOB, StopMode.SAVEPOINT, "last", "ada"));
    happens(Samples.request(1, CheckpointKind.FINAL_SAVEPOINT, ""));
    complete(1, true);
    for (int sink : SPEC.graph().sinks()) {
      happens(Samples.committed(1, 1, sink, 2));
    }
  }

  private static Event submitFrom(String savepoint) {
    return new JobEvent.SubmitJob(
        "heir", Samples.pipeline("heir", 1), new RestoreWish(JOB, savepoint, List.of(), false));
  }

  @Test
  void aFinishedJobLosesTheSavepointThatWasDeletedAfterTheBackup() throws IOException {
    stopWithSavepoint();
    backUp();
    store.deleteTree("jobs/1/savepoints");
    submit(2, Samples.pipeline("other", 1));
    checkpoint(2, true);
    lead();
    awaitHeld();

    assertEquals(JobStatus.FINISHED, job(1).status());
    assertEquals(List.of(1L), job(1).completed().stream().map(each -> each.id().value()).toList());
    assertTrue(ask(new OldLogEvent.JobsContinued("continue", "ada")).isAccepted());
    assertEquals("job-1 has no savepoint last", ask(submitFrom("last")).reason());
  }

  @Test
  void aJobThatWouldStartFromADeletedSavepointIsCancelled() throws IOException {
    happens(Samples.savepoint(1, "nightly", "save"));
    complete(1, true);
    happens(submitFrom("nightly"));
    backUp();
    store.deleteTree("jobs/1/savepoints");
    checkpoint(1, true);
    lead();
    awaitHeld();

    assertEquals(JobStatus.HELD, job(1).status());
    assertEquals(JobStatus.CANCELLED, job(2).status());
  }

  @Test
  void missingMetadataDeletesNoOtherFile() throws IOException {
    backUp();
    store.delete("jobs/1/checkpoints/1/_metadata");
    submit(2, Samples.pipeline("other", 1));
    checkpoint(2, true);
    lead();
    awaitHeld();

    assertEquals(List.of(), job(1).completed());
    assertEquals(JobFiles.EMPTY, job(1).files());
  }

  /** The log is copied during a checkpoint, which it aborts when the agent registers again. */
  private void abortWhatHasReallyCompleted() throws IOException {
    happens(Samples.request(1, CheckpointKind.PERIODIC, ""));
    happens(Samples.ack(1, 1, 0, 2, List.of(Samples.segment(2, 1, "a1"))));
    backUp();
    complete(1, true);
    var unused = log.applyAsOther(List.of(Samples.register("a1", "n2", 40)));
    assertEquals(1, job(1).files().condemned().size());
  }

  @Test
  void aLeaderThatWasRestoredWithItsMemoryDeletesNothing() throws IOException {
    abortWhatHasReallyCompleted();
    List<String> files = store.paths();
    replica.trust().grant();
    lead();
    awaitHeld();

    assertEquals(files, store.paths());
    assertEquals(2, job(1).newestCompleted().value());
    assertEquals(0, job(1).files().condemned().size());
  }

  @Test
  void noIdIsAllocatedWhileTheStoreIsUnreachable() throws IOException {
    backUp();
    checkpoint(1, true);
    unreachable = true;
    lead();
    log.advance(Duration.ofMinutes(1));
    Await.until("the leader has tried again", () -> refusals.get() >= 3);

    Event submit = new JobEvent.SubmitJob("early", Samples.pipeline("other", 1));
    assertTrue(replica.propose(term, List.of(submit)).isCompletedExceptionally());
    assertEquals(1, job(1).lastCheckpoint().value());
    unreachable = false;
    awaitHeld();
  }

  /** The backup holds a restore that had never committed, and that commits after the restart. */
  private void backUpWithUncommittedRestore(long highestJob) {
    ForeignCheckpoint from =
        new ForeignCheckpoint(
            "file:/other",
            "jobs/1",
            "cluster-y",
            JOB,
            new CheckpointId(50),
            new Attempt(1),
            new CounterFloors(highestJob, 1),
            Collections.nCopies(
                SPEC.graph().taskCount(), Samples.handle(List.of(Samples.segment(50, 1, "a1")))));
    events.add(new JobEvent.RestoreJob("restore", Samples.pipeline("other", 1), from));
    backUp();
    assertEquals(JobStatus.SUBMITTED, job(highestJob + 1).status());
  }

  @Test
  void jobsWhoseIdsAnUncommittedRestoreHasSkippedAreAdopted() throws IOException {
    backUpWithUncommittedRestore(10);
    submit(2, Samples.pipeline("other", 1));
    checkpoint(2, true);
    submit(3, Samples.pipeline("third", 1));
    checkpoint(3, true);
    lead();
    awaitHeld();

    assertEquals(JobStatus.HELD, job(2).status());
    assertEquals(job(2), log.state().jobNamed("other"));
    assertEquals(1, job(3).newestCompleted().value());
    assertNull(log.state().job(new JobId(11)));
  }

  @Test
  void aJobWhoseIdAnUncommittedRestoreHasTakenIsAdopted() throws IOException {
    backUpWithUncommittedRestore(1);
    submit(2, Samples.pipeline("second", 1));
    checkpoint(2, true);
    lead();
    awaitHeld();

    assertEquals("second", job(2).spec().name());
    assertEquals(1, job(2).newestCompleted().value());
  }

  @Test
  void noOrphanIsDeletedByAnOldLog() throws IOException {
    backUp();
    checkpoint(1, true);
    store.overwrite(StorePaths.segment(JOB, Samples.segment(1, 1, "orphan")), new byte[1]);
    List<String> files = store.paths();
    term = log.takeLeadership();
    try (OrphanSweep sweep = new OrphanSweep(replica, store)) {
      assertTrue(
          assertThrows(CompletionException.class, sweep.run()::join)
              .getMessage()
              .contains("which the log lacks"));
    }
    assertEquals(files, store.paths());
  }

  @Test
  void aDamagedNewestCheckpointKeepsTheJobsHeld() throws IOException {
    backUp();
    checkpoint(1, true);
    store.overwrite("jobs/1/checkpoints/2/_metadata", new byte[20]);
    lead();
    Await.until(
        "the damage is known",
        () -> log.state().oldLog() != null && !log.state().oldLog().obstacle().isEmpty());

    assertTrue(
        ask(new OldLogEvent.JobsContinued("continue", "ada"))
            .reason()
            .contains("jobs/1/checkpoints/2"));
  }

  @Test
  void theFilesOfOthersAndUnfinishedFilesRaiseNoAlarm() throws IOException {
    backUp();
    checkpoint(1, true);
    store.overwrite(
        "jobs/1/checkpoints/2/_metadata",
        MetadataCodec.encode("former-owner", real.job(), real.checkpoint(2)));
    store.overwrite("jobs/7/checkpoints/1/_metadata", store.read("jobs/1/checkpoints/1/_metadata"));
    store.overwrite("jobs/1/checkpoints/9/_metadata.pending", new byte[3]);
    lead();
    Await.until("the log is trusted", replica.trust()::isGranted);

    assertNull(log.state().oldLog());
  }

  @Test
  void aFollowerThatHasSeenItsLeaderActNeedsNoStoreToTakeOver() {
    backUp();
    log.follow("c2");
    assertFalse(replica.trust().isGranted());
    var unused =
        log.applyAsOther(
            List.of(
                Samples.request(1, CheckpointKind.PERIODIC, ""),
                Samples.abortByPerson(1, 2, "abort")));
    unreachable = true;
    lead();

    Await.until("the next checkpoint begins", () -> job(1).lastCheckpoint().value() > 2);
  }
}
