package io.cairn.agent.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.testjob.TallyJob;
import io.cairn.agent.code.JobClassLoader;
import io.cairn.agent.report.AgentMetersTest;
import io.cairn.agent.session.ScriptedCoordinator;
import io.cairn.process.config.ConfigException;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import io.cairn.process.threads.WriteQueue;
import io.cairn.protocol.v1.AgentHello;
import io.cairn.protocol.v1.CheckpointKind;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.JobSpec;
import io.cairn.protocol.v1.JobView;
import io.cairn.protocol.v1.RunningCheckpoint;
import io.cairn.protocol.v1.SnapshotHandle;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AgentTest {

  private static final long JOB = TallyDeployment.JOB;
  private static final int TASKS = TallyDeployment.TASKS;
  private static final int WORDS = 400;

  @TempDir Path directory;
  private ScriptedCoordinator coordinator;
  private Path store;
  private String jar;
  private Agent agent;

  @BeforeEach
  void start() throws Exception {
    coordinator = new ScriptedCoordinator();
    store = Files.createDirectories(directory.resolve("store"));
    jar = JobJarFixture.publish(TallyJob.class, store);
    List<String> words = IntStream.range(0, WORDS).mapToObj(i -> "word" + i % 10).toList();
    Files.write(directory.resolve("input.txt"), words);
    agent = startAgent();
  }

  @AfterEach
  void stop() {
    agent.close();
    coordinator.close();
  }

  @Test
  void aJobOutlivesALostSessionAndARestartOfTheAgentExactlyOnce() throws Exception {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    send(deploy(1, 1, Map.of()));
    send(view(1, 1));
    awaitPhase(1, TaskPhase.TASK_PHASE_RUNNING, TASKS);

    // The leader dies with some acks in its hands, and the next one hears them all.
    coordinator.confirms = false;
    send(view(1, 1, running(1, 0, CheckpointKind.CHECKPOINT_KIND_PERIODIC)));
    await(() -> !acks(1).isEmpty());
    coordinator.reports.clear();
    coordinator.confirms = true;
    coordinator.term = 2;
    coordinator.breakSession();
    await(() -> acks(1).size() == TASKS);
    Map<Integer, SnapshotHandle> handles = coordinator.handles(1);
    send(deploy(2, 1, Map.of()));
    send(view(2, 1).toBuilder().setSettledCheckpoint(1).setCompletedCheckpoint(1).build());
    await(() -> coordinator.committedUpTo(1) == 1);
    assertEquals(TASKS, events("task", "running").size(), "no task has been restarted");

    // The agent is restarted and restores, from its own disk where it can.
    agent.close();
    coordinator.reports.clear();
    coordinator.term = 3;
    int hellos = coordinator.hellos.size();
    agent = startAgent();
    await(() -> coordinator.hellos.size() > hellos);
    assertEquals("cluster", coordinator.hellos.get(hellos).getClusterId(), "it remembers");
    await(coordinator::hasSession);
    JobView second =
        view(3, 2).toBuilder().setSettledCheckpoint(1).setCompletedCheckpoint(1).build();
    send(second);
    send(deploy(3, 2, handles));
    awaitPhase(2, TaskPhase.TASK_PHASE_RUNNING, TASKS);
    assertEquals(TASKS, events("task", "restored").size());
    awaitPhase(2, TaskPhase.TASK_PHASE_END_OF_INPUT, 2);
    send(
        second.toBuilder().addRunning(running(2, 1, CheckpointKind.CHECKPOINT_KIND_FINAL)).build());
    await(() -> acks(2).size() == TASKS);
    send(second.toBuilder().setSettledCheckpoint(2).setCompletedCheckpoint(2).build());
    await(() -> coordinator.committedUpTo(2) == 2);
    assertEquals(expected(), committed());

    send(JobView.newBuilder().setTerm(3).setJobId(JOB).setEnded(true).build());
    await(() -> isEmpty(directory.resolve("a1/work")));
    await(() -> isEmpty(directory.resolve("a1/snapshots")));
    WriteQueue.flushAll();
    assertEquals(2 * TASKS, QuietAcks.confirmed(directory.resolve("a1/history.jsonl")));
  }

  @Test
  void aSavepointLiesInADirectoryOfItsOwnAndAnotherJobCanBeginFromIt() throws Exception {
    RunningCheckpoint savepoint = runningJobsSavepoint();
    send(view(1, 1, savepoint, running(2, 0, CheckpointKind.CHECKPOINT_KIND_PERIODIC)));
    await(() -> acks(1).size() == TASKS && acks(2).size() == TASKS);
    send(view(1, 1, savepoint).toBuilder().setCompletedCheckpoint(2).build());
    await(() -> coordinator.committedUpTo(1) == 2);
    Path root = store.resolve("jobs/" + JOB + "/savepoints/s-1");
    assertFalse(isEmpty(root.resolve("segments")));
    for (SnapshotHandle handle : coordinator.handles(1).values()) {
      handle.getSegmentsList().forEach(s -> assertTrue(Files.exists(root.resolve(s)), s));
    }
    send(
        deploy(1, 2, coordinator.handles(1)).toBuilder()
            .setRestoreRoot("jobs/" + JOB + "/savepoints/s-1")
            .setRestoreOtherJob(true)
            .setLeaveTransactions(true)
            .build());
    send(view(1, 2));
    awaitPhase(2, TaskPhase.TASK_PHASE_RUNNING, TASKS);
    assertEquals(TASKS, events("task", "restored").size());
    assertEquals(0, coordinator.committedUpTo(2), "another job's ids mean nothing here");
  }

  @Test
  void newCodeThatCallsAStateOtherwiseFailsForGoodUnlessTheOldOneMayGo() throws Exception {
    send(view(1, 1, runningJobsSavepoint()));
    await(() -> acks(1).size() == TASKS);
    Deploy renamed = newVersion(2);
    send(renamed);
    awaitPhase(2, TaskPhase.TASK_PHASE_FAILED, 1);
    TaskStatusUpdate failed = coordinator.statuses(2, TaskPhase.TASK_PHASE_FAILED).get(0);
    assertTrue(failed.getIncurable(), failed.getReason());
    assertTrue(
        failed.getReason().contains("kept state count of operator tally"), failed.toString());
    send(newVersion(3).toBuilder().addDroppedStates("tally/count").build());
    send(view(1, 3));
    awaitPhase(3, TaskPhase.TASK_PHASE_RUNNING, TASKS);
  }

  /** Goes on from checkpoint 1, and calls its state "total". */
  private Deploy newVersion(long attempt) {
    Deploy same = deploy(1, attempt, coordinator.handles(1));
    return same.toBuilder()
        .setSpec(same.getSpec().toBuilder().putArguments("state", "total"))
        .setRestoreRoot("jobs/" + JOB + "/savepoints/s-1")
        .setRestoreOtherJob(true)
        .setLeaveTransactions(true)
        .setNewCode(true)
        .build();
  }

  @Test
  void aCheckpointWithAMissingFileIsNamedAsWhatCannotBeRestored() throws Exception {
    RunningCheckpoint savepoint = runningJobsSavepoint();
    send(view(1, 1, savepoint));
    await(() -> acks(1).size() == TASKS);
    String gone = "";
    for (SnapshotHandle handle : coordinator.handles(1).values()) {
      for (String segment : handle.getSegmentsList()) {
        gone = segment;
        Files.deleteIfExists(store.resolve("jobs/" + JOB + "/savepoints/s-1/" + segment));
      }
    }
    send(
        deploy(1, 2, coordinator.handles(1)).toBuilder()
            .setRestoreRoot("jobs/" + JOB + "/savepoints/s-1")
            .setRestoreOtherJob(true)
            .build());
    awaitPhase(2, TaskPhase.TASK_PHASE_FAILED, 1);
    TaskStatusUpdate failed = coordinator.statuses(2, TaskPhase.TASK_PHASE_FAILED).get(0);
    assertEquals(1, failed.getCheckpointId());
    assertTrue(failed.getReason().contains("cannot be restored from checkpoint 1"), gone);
    assertTrue(failed.getReason().contains("is missing"), failed.getReason());
  }

  @Test
  void nothingIsCommittedBeforeItIsCompletedAndAnAbortedSnapshotIsDeleted() throws Exception {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    send(deploy(1, 1, Map.of()));
    send(view(1, 1, running(1, 0, CheckpointKind.CHECKPOINT_KIND_PERIODIC)));
    await(() -> acks(1).size() == TASKS);
    assertEquals(List.of(), committed());
    assertEquals(TASKS, localSnapshots());
    AgentMetersTest.assertShowsTasks(agent.metricsAddress(), TASKS);
    send(view(1, 1).toBuilder().setSettledCheckpoint(1).build()); // aborted
    await(() -> localSnapshots() == 0);
    assertEquals(List.of(), committed());
    send(view(1, 1).toBuilder().setHalted(true).build());
    await(() -> events("task", "stopped").size() == TASKS);
  }

  @Test
  void anAgentThatIsStoppedFinishesItsUploadsAndSaysThatItLeaves() throws Exception {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    send(deploy(1, 1, Map.of()));
    send(view(1, 1, running(1, 0, CheckpointKind.CHECKPOINT_KIND_PERIODIC)));
    await(() -> localSnapshots() == TASKS);
    int hellos = coordinator.hellos.size();
    assertTrue(agent.stop(), "nothing was left unfinished");
    assertEquals(TASKS, acks(1).size());
    await(() -> coordinator.left); // its lease need not run out
    assertEquals(hellos, coordinator.hellos.size(), "who leaves does not come back");
  }

  @Test
  void aStopWithoutACoordinatorIsBoundedAndSaysThatSomethingWasLeft() throws Exception {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    send(deploy(1, 1, Map.of()));
    awaitPhase(1, TaskPhase.TASK_PHASE_RUNNING, TASKS);
    coordinator.confirms = false;
    send(view(1, 1, running(1, 0, CheckpointKind.CHECKPOINT_KIND_PERIODIC)));
    await(() -> !acks(1).isEmpty());
    coordinator.role = ScriptedCoordinator.Role.SILENT;
    coordinator.breakSession();
    assertFalse(agent.stop(), "acks are not confirmed");
    assertEquals(List.of(), events("task", "failed"));
  }

  @Test
  void codeThatDefinesAnotherGraphFailsTheAttemptWithTheReason() throws Exception {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    Deploy right = deploy(1, 1, Map.of());
    JobSpec.Builder other = right.getSpec().toBuilder();
    other.getGraphBuilder().setKeyGroups(64);
    send(right.toBuilder().setSpec(other).build());
    awaitPhase(1, TaskPhase.TASK_PHASE_FAILED, 1);
    String reason = coordinator.statuses(1, TaskPhase.TASK_PHASE_FAILED).get(0).getReason();
    assertTrue(reason.contains("different graph") && reason.contains("64"), reason);
  }

  @Test
  void aMissingJarFailsTheAttempt() throws Exception {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    Deploy right = deploy(1, 1, Map.of());
    send(
        right.toBuilder()
            .setSpec(right.getSpec().toBuilder().setJarSha256("0".repeat(64)))
            .build());
    awaitPhase(1, TaskPhase.TASK_PHASE_FAILED, 1);
    assertEquals(0, coordinator.statuses(1, TaskPhase.TASK_PHASE_FAILED).get(0).getCheckpointId());
  }

  @Test
  void aJobThatHasEndedLeavesNoClassesBehind() throws Exception {
    RunningCheckpoint savepoint = runningJobsSavepoint();
    send(view(1, 1, savepoint));
    await(() -> acks(1).size() == TASKS);
    WeakReference<ClassLoader> classes = new WeakReference<>(loaderOfTask("tally/0"));
    send(JobView.newBuilder().setTerm(1).setJobId(JOB).setEnded(true).build());
    await(() -> isEmpty(directory.resolve("a1/work")));
    await(
        () -> {
          System.gc();
          return classes.get() == null;
        });
  }

  private static ClassLoader loaderOfTask(String name) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().contains(name))
        .map(Thread::getContextClassLoader)
        .filter(JobClassLoader.class::isInstance)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aSecondAgentOnTheSameDirectoryIsRefusedInOneLine() {
    ConfigException taken = assertThrows(ConfigException.class, this::startAgent);
    assertTrue(taken.getMessage().contains("in use by another agent"), taken.getMessage());
    assertFalse(taken.getMessage().contains("\n"));
  }

  @Test
  void aJobsClassesAreNotTheAgents() throws Exception {
    Path file = store.resolve("jars").resolve(jar + ".jar");
    try (JobClassLoader loader =
        new JobClassLoader(7, file.toUri().toURL(), getClass().getClassLoader())) {
      Class<?> theirs = loader.loadClass(TallyJob.class.getName());
      assertFalse(TallyJob.class.equals(theirs));
      assertEquals(io.cairn.api.Job.class, loader.loadClass("io.cairn.api.Job"));
      Class<?> rocksDb = org.rocksdb.RocksDB.class; // twice in a process its library ends it
      assertEquals(rocksDb, loader.loadClass(rocksDb.getName()));
      assertThrows(
          ClassNotFoundException.class,
          () -> loader.loadClass("com.google.protobuf.Message"),
          "the agent's libraries are not the job's");
    }
  }

  private Agent startAgent() throws IOException {
    Path config = directory.resolve("a1.yaml");
    Files.writeString(
        config,
        """
        id: a1
        dataDir: %s
        data: {bind: "127.0.0.1:0"}
        coordinators: ["%s"]
        slots: 8
        blobStore: %s
        """
            .formatted(directory.resolve("a1"), coordinator.address(), store.toUri()));
    return Agent.start(
        AgentConfig.read(config),
        (what, cause) -> {
          throw new AssertionError(what, cause);
        });
  }

  private void send(Deploy deploy) {
    coordinator.send(CoordinatorMessage.newBuilder().setDeploy(deploy).build());
  }

  private void send(JobView view) {
    coordinator.send(CoordinatorMessage.newBuilder().setView(view).build());
  }

  private static JobView view(long term, long attempt, RunningCheckpoint... running) {
    return JobView.newBuilder()
        .setTerm(term)
        .setJobId(JOB)
        .setAttempt(attempt)
        .addAllRunning(List.of(running))
        .build();
  }

  /** Checkpoint 1 of a job that runs, to lie in a directory of its own. */
  private RunningCheckpoint runningJobsSavepoint() {
    coordinator.lead(1, () -> {});
    await(coordinator::hasSession);
    send(deploy(1, 1, Map.of()));
    return running(1, 0, CheckpointKind.CHECKPOINT_KIND_SAVEPOINT).toBuilder()
        .setSavepoint("savepoints/s-1")
        .build();
  }

  private static RunningCheckpoint running(long id, long base, CheckpointKind kind) {
    return RunningCheckpoint.newBuilder()
        .setCheckpointId(id)
        .setBaseCheckpoint(base)
        .setKind(kind)
        .setAcksWanted(true)
        .build();
  }

  private Deploy deploy(long term, long attempt, Map<Integer, SnapshotHandle> restores) {
    return TallyDeployment.of(directory, jar, lastHello()).toDeploy(term, attempt, restores);
  }

  private AgentHello lastHello() {
    return coordinator.hellos.get(coordinator.hellos.size() - 1);
  }

  private Set<Integer> acks(long checkpoint) {
    return coordinator.handles(checkpoint).keySet();
  }

  private void awaitPhase(long attempt, TaskPhase phase, int count) {
    await(
        () -> {
          List<TaskStatusUpdate> failed =
              coordinator.statuses(attempt, TaskPhase.TASK_PHASE_FAILED);
          if (phase != TaskPhase.TASK_PHASE_FAILED && !failed.isEmpty()) {
            throw new AssertionError(failed.toString());
          }
          return coordinator.statuses(attempt, phase).size() >= count;
        });
  }

  private List<HistoryEvent> events(String kind, String state) {
    WriteQueue.flushAll();
    try {
      return HistoryReader.read(directory.resolve("a1/history.jsonl")).stream()
          .filter(event -> event.kind().equals(kind))
          .filter(event -> state.equals(event.text("state")))
          .toList();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static List<String> expected() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < WORDS; i++) {
      lines.add("word" + i % 10 + " " + (i / 10 + 1));
    }
    return lines.stream().sorted().toList();
  }

  private List<String> committed() throws IOException {
    Path committed = directory.resolve("out/committed");
    if (!Files.exists(committed)) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    try (Stream<Path> files = Files.list(committed)) {
      for (Path file : files.toList()) {
        lines.addAll(Files.readAllLines(file));
      }
    }
    return lines.stream().sorted().toList();
  }

  private long localSnapshots() {
    return LocalReceipts.count(directory.resolve("a1/snapshots"));
  }

  private static boolean isEmpty(Path path) {
    try (Stream<Path> files = Files.list(path)) {
      return files.findAny().isEmpty();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + 30_000_000_000L;
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "waited 30 s");
      LockSupport.parkNanos(2_000_000);
    }
  }
}
