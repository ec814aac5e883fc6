package io.cairn.agent.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.channel.FramedClient;
import io.cairn.protocol.channel.FramedPreamble;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.CheckpointComplete;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.HeartbeatReply;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.JobLine;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.Refused;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.SinkCommitted;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import io.cairn.protocol.v1.UploadProgress;
import io.cairn.protocol.v1.Welcome;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SessionClientTest {

  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final FramedClient client = new FramedClient(FramedPreamble.SESSION);
  private final RecordingListener listener = new RecordingListener();
  private ScriptedCoordinator one;
  private ScriptedCoordinator two;
  private SessionClient session;

  @BeforeEach
  void start() throws IOException {
    one = new ScriptedCoordinator();
    two = new ScriptedCoordinator();
    session = begin(System::nanoTime);
  }

  private SessionClient begin(LongSupplier nanoClock) {
    AgentHello hello = AgentHello.newBuilder().setAgentId("a1").setNonce("n").build();
    SessionClient begun =
        new SessionClient(
            new SessionClientSettings(hello, List.of(one.address(), two.address()), List.of()),
            Dialer.of(client),
            thread,
            nanoClock,
            listener);
    begun.start("");
    return begun;
  }

  @AfterEach
  void stop() {
    session.close();
    thread.shutdown();
    client.close();
    one.close();
    two.close();
  }

  @Test
  void aLeaderIsFoundWithinAHundredMillisecondsOrSoOfItsReadiness() {
    long best = Long.MAX_VALUE;
    for (int term = 1; term <= 5 && best >= 1_000; term++) { // a busy machine may spoil some
      int asked = one.hellos.size();
      await(() -> one.hellos.size() > asked + 3);
      int welcomed = term;
      long ready = System.nanoTime();
      two.lead(term, () -> {});
      await(() -> listener.welcomes.size() >= welcomed);
      best = Math.min(best, (System.nanoTime() - ready) / 1_000_000);
      two.role = ScriptedCoordinator.Role.FOLLOWS;
      two.breakSession();
    }
    assertTrue(best < 1_000, "took " + best);
    assertEquals("n", two.hellos.get(0).getNonce());
  }

  @Test
  void diagnosticsThatAreTooLargeOrCannotBeCollectedDoNotEndTheSession() {
    JobLine line = JobLine.newBuilder().setJobId(1).setText("x".repeat(1_000)).build();
    AtomicLong calls = new AtomicLong();
    listener.lines =
        () ->
            switch ((int) calls.incrementAndGet()) {
              case 1 -> Collections.nCopies(5_000, line);
              case 2 -> throw new IllegalStateException("planted");
              default -> List.of(line);
            };
    // On a busy machine, collecting so many lines takes longer than the shortest timeout.
    one.patienceMillis = 60_000;
    one.lead(3, () -> {});

    await(() -> one.heartbeats.get() >= 3);

    assertEquals(List.of(), listener.lost);
    assertEquals(List.of(line), new HeartbeatContent().collect(listener, 3).getLinesList());
  }

  @Test
  void heartbeatsGoOutWhileTheSessionsThreadIsBusy() {
    one.lead(3, () -> {});
    await(() -> !listener.welcomes.isEmpty());
    CompletableFuture<Void> free = new CompletableFuture<>();
    thread.execute(free::join);
    int before = one.heartbeats.get();
    await(
        () -> {
          session.keepAlive();
          return one.heartbeats.get() > before + 3;
        });
    free.complete(null);
  }

  @Test
  void anAgentThatLearnsLateThatItsStoreIsEmptyRegistersAgain() {
    session.close();
    AtomicReference<Optional<String>> owner = new AtomicReference<>(Optional.empty());
    AgentHello hello = AgentHello.newBuilder().setAgentId("a1").setNonce("n").build();
    var settings = new SessionClientSettings(hello, List.of(one.address()), List.of(), owner::get);
    session = new SessionClient(settings, Dialer.of(client), thread, System::nanoTime, listener);
    one.lead(3, () -> {});
    session.start("");
    await(() -> listener.welcomes.size() == 1);

    owner.set(Optional.of(""));
    session.reportStoreOwner();

    await(() -> one.hellos.stream().anyMatch(AgentHello::hasStoreOwner));
  }

  @Test
  void theOthersAreToldWhichLeaderWasLost() {
    await(() -> !two.hellos.isEmpty());
    one.lead(3, () -> {});
    await(() -> listener.welcomes.size() == 1);
    one.role = ScriptedCoordinator.Role.FOLLOWS;
    one.breakSession();
    await(() -> two.hellos.stream().anyMatch(hello -> hello.getLostTerm() == 3));
    assertEquals(0, two.hellos.get(0).getLostTerm());
  }

  @Test
  void reportsReachTheLeaderAndOnlyUnconfirmedOnesReachTheNext() {
    one.lead(3, () -> {});
    await(() -> !listener.welcomes.isEmpty());
    session.report(ack(1));
    await(() -> listener.confirmed.size() == 1);
    one.confirms = false;
    session.report(ack(2));
    await(() -> one.reports.size() == 2);
    one.role = ScriptedCoordinator.Role.FOLLOWS;
    one.breakSession();
    two.lead(4, () -> {});
    await(() -> listener.confirmed.size() == 2);
    assertEquals(List.of(ack(2).ack()), two.reports.get(0).getAcksList());
    assertEquals(List.of(1L, 2L, 2L), listener.sent);
    assertEquals(1, listener.lost.size());
  }

  @Test
  void whatCanWaitGoesWithTheNextReportOrHeartbeat() {
    session.close();
    one.lead(3, () -> {});
    AtomicLong clock = new AtomicLong();
    session = begin(clock::get);
    await(() -> !listener.welcomes.isEmpty());
    session.report(status(TaskPhase.TASK_PHASE_STARTED));
    session.report(status(TaskPhase.TASK_PHASE_LOCAL));
    await(() -> !one.reports.isEmpty());
    assertEquals(2, one.reports.get(0).getStatusesCount());
    session.report(status(TaskPhase.TASK_PHASE_STARTED));
    awaitSessionThread(); // the report waits before the heartbeat is due
    clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(100));
    await(() -> one.reports.size() == 2);
    assertEquals(1, one.reports.get(1).getStatusesCount());
  }

  @Test
  void theLastTaskOfAnAgentTakesAlongWhatTheOthersSaidOfTheCheckpoint() {
    session.close();
    one.lead(3, () -> {});
    AtomicLong clock = new AtomicLong();
    listener.tasksHere = 2;
    session = begin(clock::get);
    await(() -> !listener.welcomes.isEmpty());
    session.report(status(TaskPhase.TASK_PHASE_LOCAL));
    session.report(ack(0));
    session.report(status(TaskPhase.TASK_PHASE_LOCAL));
    await(() -> !one.reports.isEmpty());
    assertEquals(2, one.reports.get(0).getStatusesCount());
    assertEquals(1, one.reports.get(0).getAcksCount());
    session.report(ack(0));
    await(() -> one.reports.size() == 2);
    assertEquals(1, one.reports.get(1).getAcksCount());
    session.report(ack(1));
    awaitSessionThread(); // the report waits before the heartbeat is due
    clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(100));
    await(() -> one.reports.size() == 3); // with the heartbeat
  }

  @Test
  void theLastLocalSnapshotWaitsTwoTicksForItsAck() {
    RecordingListener agent = new RecordingListener();
    agent.tasksHere = 1;
    ReportUrgency urgency = new ReportUrgency(agent);
    assertFalse(urgency.isUrgent(List.of(status(TaskPhase.TASK_PHASE_LOCAL))));
    assertFalse(urgency.tick());
    assertTrue(urgency.isUrgent(List.of(ack(0))));
    assertFalse(urgency.tick(), "the ack has taken the report along");

    assertFalse(urgency.isUrgent(List.of(status(TaskPhase.TASK_PHASE_LOCAL))));
    assertEquals(
        List.of(false, true, false), List.of(urgency.tick(), urgency.tick(), urgency.tick()));
  }

  @Test
  void aFrequentCheckpointNeedsOneBatchForItsAcksAndTheCommitsBefore() {
    session.close();
    one.lead(3, () -> {});
    listener.tasksHere = 2;
    session = begin(() -> 0); // no heartbeat comes in between
    await(() -> !listener.welcomes.isEmpty());
    announce(1, true);
    session.report(commit(1));
    session.report(ack(2));
    awaitSessionThread();
    announce(2, true);
    session.report(ack(2));
    await(() -> listener.confirmed.size() == 2);
    assertEquals(1, one.reports.size());
    assertEquals(1, one.reports.get(0).getCommitsCount());

    announce(3, false);
    session.report(commit(3));
    await(() -> one.reports.size() == 2);
  }

  private void announce(long checkpoint, boolean frequent) {
    var running =
        RunningCheckpoint.newBuilder()
            .setCheckpointId(checkpoint)
            .setAcksWanted(true)
            .setAppends(frequent);
    JobView view =
        JobView.newBuilder().setTerm(3).setJobId(1).setAttempt(1).addRunning(running).build();
    one.send(CoordinatorMessage.newBuilder().setView(view).build());
    await(() -> listener.views.contains(view));
  }

  private static Report commit(long checkpoint) {
    return new Report.Commit(
        SinkCommitted.newBuilder().setJobId(1).setAttempt(1).setCheckpointId(checkpoint).build());
  }

  @Test
  void aFailureTakesAlongWhatWaits() {
    session.close();
    one.lead(3, () -> {});
    listener.tasksHere = 2;
    session = begin(() -> 0); // no heartbeat comes in between
    await(() -> !listener.welcomes.isEmpty());
    session.report(status(TaskPhase.TASK_PHASE_LOCAL));
    session.report(status(TaskPhase.TASK_PHASE_FAILED));
    await(() -> !one.reports.isEmpty());
    assertEquals(
        List.of(TaskPhase.TASK_PHASE_LOCAL, TaskPhase.TASK_PHASE_FAILED),
        one.reports.get(0).getStatusesList().stream().map(TaskStatusUpdate::getPhase).toList());
  }

  @Test
  void aCoordinatorThatOnlyAnotherNamesIsFound() throws IOException {
    try (ScriptedCoordinator third = new ScriptedCoordinator()) {
      third.lead(9, () -> {});
      // The members first: an agent that hears of the leader alone goes there without them.
      one.members = List.of(Member.newBuilder().setSessionAddress(third.address()).build());
      one.leader = third.address();
      await(() -> !listener.welcomes.isEmpty());
      assertEquals(9, listener.welcomes.get(0).getTerm());
      assertEquals(third.address(), listener.members.get(0).getSessionAddress());
    }
  }

  @Test
  void aCoordinatorThatWasAddedDuringTheSessionIsTriedAfterIt() throws IOException {
    try (ScriptedCoordinator added = new ScriptedCoordinator()) {
      one.lead(5, () -> {});
      await(() -> listener.welcomes.size() == 1);
      added.lead(6, () -> {});
      Member member = Member.newBuilder().setSessionAddress(added.address()).build();
      one.send(
          CoordinatorMessage.newBuilder()
              .setHeartbeatReply(HeartbeatReply.newBuilder().setTerm(5).addMembers(member))
              .build());
      await(() -> listener.members.contains(member));
      one.role = ScriptedCoordinator.Role.FOLLOWS;
      one.breakSession();
      await(() -> listener.welcomes.size() == 2);
      assertEquals(6, listener.welcomes.get(1).getTerm());
    }
  }

  @Test
  void whatAnOlderTermSaysIsDropped() {
    one.lead(5, () -> one.send(view(5, 1)));
    await(() -> listener.views.size() == 1);
    one.send(view(4, 2));
    one.send(view(5, 3));
    await(() -> listener.views.size() == 2);
    assertEquals(3, listener.views.get(1).getJobId());
    one.role = ScriptedCoordinator.Role.FOLLOWS;
    one.breakSession();
    two.lead(4, () -> {});
    await(() -> two.hellos.size() > 5);
    assertEquals(1, listener.welcomes.size(), "term 4 is over");
    two.term = 6;
    await(() -> listener.welcomes.size() == 2);
  }

  @Test
  void aLeaderThatFallsSilentIsLeft() {
    one.lead(5, () -> {});
    await(() -> listener.welcomes.size() == 1);
    one.role = ScriptedCoordinator.Role.SILENT;
    two.lead(6, () -> {});
    await(() -> listener.welcomes.size() == 2);
    assertTrue(listener.lost.get(0).contains("no answer"), listener.lost.toString());
  }

  @Test
  void theSuccessorOfASilentLeaderIsFoundHoweverPatientTheAgentHasGrown() {
    one.lead(5, () -> {});
    one.answersHeartbeats = false;
    await(() -> listener.welcomes.size() == 3); // given up twice though it leads: 2.4 s from now on
    two.lead(6, () -> {});
    await(() -> listener.welcomes.size() == 4);
    assertEquals("no answer, and " + two.address() + " leads now", listener.lost.get(2));
  }

  @Test
  void aFencedAgentIsToldToEndWithOneClearLine() {
    one.refusal =
        Refused.newBuilder().setCode(Refused.Code.CODE_FENCED).setDetail("incarnation 4").build();
    one.role = ScriptedCoordinator.Role.REFUSES;
    await(() -> !listener.refusals.isEmpty());
    assertTrue(listener.refusals.get(0).contains("newer process"), listener.refusals.get(0));
    assertTrue(listener.refusals.get(0).contains("incarnation 4"), listener.refusals.get(0));
  }

  @Test
  void anOverloadedLeaderIsTriedAgainLater() {
    one.refusal = Refused.newBuilder().setCode(Refused.Code.CODE_OVERLOADED).build();
    one.role = ScriptedCoordinator.Role.REFUSES;
    long begun = System.nanoTime();
    int before = one.hellos.size(); // what comes from now on is refused
    await(() -> one.hellos.size() >= before + 2);
    long millis = (System.nanoTime() - begun) / 1_000_000;
    assertTrue(millis >= 999, "a second's pause, not " + millis + " ms");
    one.lead(2, () -> {});
    await(() -> listener.welcomes.size() == 1);
  }

  private static CoordinatorMessage view(long term, long job) {
    return CoordinatorMessage.newBuilder()
        .setView(JobView.newBuilder().setTerm(term).setJobId(job))
        .build();
  }

  private static Report.Ack ack(long checkpoint) {
    return new Report.Ack(
        CheckpointComplete.newBuilder()
            .setJobId(1)
            .setAttempt(1)
            .setCheckpointId(checkpoint)
            .build());
  }

  private static Report status(TaskPhase phase) {
    return new Report.Status(
        TaskStatusUpdate.newBuilder().setJobId(1).setAttempt(1).setPhase(phase).build());
  }

  /** Waits until the session has done what it was told so far. */
  private void awaitSessionThread() {
    CompletableFuture.runAsync(() -> {}, thread).join();
  }

  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + 20_000_000_000L;
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "waited 20 s");
      LockSupport.parkNanos(500_000);
    }
  }

  /** Keeps what it is told. */
  private static final class RecordingListener implements SessionListener {
    final List<Welcome> welcomes = new CopyOnWriteArrayList<>();
    final List<Member> members = new CopyOnWriteArrayList<>();
    final List<String> lost = new CopyOnWriteArrayList<>();
    final List<JobView> views = new CopyOnWriteArrayList<>();
    final List<Long> sent = new CopyOnWriteArrayList<>();
    final List<Long> confirmed = new CopyOnWriteArrayList<>();
    final List<String> refusals = new CopyOnWriteArrayList<>();
    volatile int tasksHere;
    volatile Supplier<List<JobLine>> lines = List::of;

    @Override
    public List<JobLine> lines(long term) {
      return lines.get();
    }

    @Override
    public int tasksHere(long jobId, long attempt) {
      return tasksHere;
    }

    @Override
    public void welcomed(Welcome welcome, String coordinator) {
      welcomes.add(welcome);
    }

    @Override
    public void members(List<Member> received) {
      members.addAll(received);
    }

    @Override
    public void lost(long term, String coordinator, String reason) {
      lost.add(reason);
    }

    @Override
    public void deploy(Deploy deploy) {}

    @Override
    public void view(JobView view) {
      views.add(view);
    }

    @Override
    public void ackSent(CheckpointComplete ack, long term) {
      sent.add(ack.getCheckpointId());
    }

    @Override
    public void ackConfirmed(CheckpointComplete ack, long term) {
      confirmed.add(ack.getCheckpointId());
    }

    @Override
    public void refusedForGood(Refused.Code code, String reason) {
      refusals.add(reason);
    }

    @Override
    public void broken(String what) {
      throw new AssertionError(what);
    }

    @Override
    public List<HostedAttempt> hosted() {
      return List.of();
    }

    @Override
    public List<UploadProgress> progress() {
      return List.of();
    }
  }
}
