package io.cairn.coordinator.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.invariants.Violation;
import io.cairn.servers.junit.PlantedSource;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proves the checker. Each test edits one line of the shipped classes, and names the finding. */
@Tag("simulator")
class PlantedProtocolBugsTest {
  private static final Path STORE =
      Path.of("../checkpoint-store/src/main/java/io/cairn/coordinator/store");
  private static final Path READER = STORE.resolve("StoreReader.java");
  private static final Path AGENT =
      Path.of("../../task-agent/src/main/java/io/cairn/agent/uploads/JobUploads.java");
  private static final Path APPENDS =
      Path.of("../../storage/src/main/java/io/cairn/storage/snapshot/AppendRule.java");

  private Path directory = Path.of("");
  private String finding = "";

  @BeforeEach
  void useDirectory(@TempDir Path empty) {
    directory = empty;
  }

  /** Runs inside the other class loader. It turns the name of a scope into the finding. */
  public static final class Run implements UnaryOperator<String> {
    @Override
    public String apply(String name) {
      Scope scope =
          Scope.SMALL.stream().filter(each -> each.name().equals(name)).findAny().orElseThrow();
      try {
        return "nothing was found in " + Explorer.check(scope);
      } catch (Violation violation) {
        return String.valueOf(violation.getMessage());
      }
    }
  }

  private PlantedSource edit(String type, String right, String wrong) throws Exception {
    Path sources = Path.of("../checkpoint-protocol/src/main/java/io/cairn/coordinator/protocol");
    return edit(sources.resolve(type + ".java"), right, wrong);
  }

  private PlantedSource edit(Path file, String right, String wrong) throws Exception {
    return new PlantedSource(directory).edit(file, right, wrong);
  }

  @SuppressWarnings("unchecked") // Run implements that interface
  private void assertFound(String scope, String expected, PlantedSource bug) throws Exception {
    Object run = bug.loadClass(Run.class.getName()).getConstructor().newInstance();
    finding = ((UnaryOperator<String>) run).apply(scope);
    System.out.println(finding);
    assertTrue(finding.startsWith(expected), finding);
  }

  @Test
  void anAbortedCheckpointCompletesAndTheTraceIsAShortestOne() throws Exception {
    assertFound(
        "core",
        "invariant 1",
        edit(
            "Decision",
            "open.status() != CheckpointStatus.COMMITTING",
            "open.acks() < open.taskCount()"));
    assertEquals(
        """
        invariant 1: checkpoint 1 went from ABORTED to COMPLETED
        The shortest trace in the scope 'core':
        1. a PERIODIC checkpoint is requested
        2. task 0 of attempt 1 takes its snapshot for checkpoint 1
        3. task 1 of attempt 1 takes its snapshot for checkpoint 1
        4. task 0 of attempt 1 acknowledges checkpoint 1 with [segments/1-1-task0]
        5. task 1 of attempt 1 acknowledges checkpoint 1 with [segments/1-1-task1]
        6. a leader aborts checkpoint 1
        7. a leader has stored the metadata of checkpoint 1""",
        finding);
  }

  @Test
  void aLateTimeoutAbortsACompletedCheckpoint() throws Exception {
    assertFound(
        "core",
        "invariant 1",
        edit("Decision", "!open.status().isUnfinished()", "open.status().hasEnded()"));
  }

  @Test
  void anAckCountsAfterTheAbort() throws Exception {
    assertFound(
        "core",
        "invariant 1",
        edit(
            "CheckpointState",
            "status.wantsAcks() ? null",
            "status != CheckpointStatus.COMPLETED ? null"));
  }

  @Test
  void anIdIsNotRecordedAsUsed() throws Exception {
    assertFound("core", "invariant 1", edit("Taking", "state.withLastId(id)", "state"));
  }

  @Test
  void aRestoredLogUsesTheLostIdsAgain() throws Exception {
    assertFound(
        "adoption",
        "invariant 1",
        edit("Recovery", "used.compareTo(state.lastId()) > 0", "state.get(used) != null"));
  }

  @Test
  void aRepeatedAckCountsTwice() throws Exception {
    assertFound(
        "core", "invariant 2", edit("Acknowledge", "known != null && known.isAcked()", "false"));
  }

  @Test
  void aLateReportReplacesAnAck() throws Exception {
    assertFound(
        "salvage",
        "invariant 2",
        edit(
            "Taking",
            "known.phase() != SnapshotPhase.STARTED",
            "known.phase() == SnapshotPhase.LOCAL"));
  }

  @Test
  void aCheckpointWithoutAllSnapshotsIsSalvagedAndWaitsForEver() throws Exception {
    assertFound(
        "salvage",
        "invariant 2: a checkpoint is unfinished",
        edit("Taking", "open.tasksWithoutSnapshot().isEmpty()", "true"));
  }

  @Test
  void retentionTakesTheRestorePoint() throws Exception {
    assertFound(
        "going back",
        "retention",
        edit("Cleanup", "draft.retain(retention);", "state.retained().forEach(draft::subsume);"));
  }

  @Test
  void theMetadataOfACompletedCheckpointIsDeleted() throws Exception {
    assertFound(
        "core",
        "invariant 4",
        edit("JobCheckpoints", "each.status().isDiscardable()", "!each.status().isUnfinished()"));
  }

  @Test
  void anOlderCheckpointCanCompleteAfterANewerOne() throws Exception {
    assertFound("core", "invariant 4", edit("Draft", "other.id().compareTo(point) < 0", "false"));
  }

  @Test
  void aCheckpointCompletesOnAMissingFile() throws Exception {
    assertFound(
        "files", "invariant 4", edit("Decision", "state.files().lacks(open.segments())", "false"));
  }

  @Test
  void aSavepointReusesAFileThatAnAbortDeletes() throws Exception {
    assertFound(
        "files of savepoints",
        "invariant 7",
        edit("Acknowledge", "open.kind().isSavepoint() && !own", "false"));
  }

  @Test
  void aSavepointOfARunningJobBecomesItsRestorePoint() throws Exception {
    assertFound(
        "savepoints",
        "invariant 4",
        edit("Decision", "if (open.kind().isProgress())", "if (true)"));
  }

  @Test
  void goingBackLeavesTheNewerCheckpoints() throws Exception {
    assertFound(
        "going back", "invariant 4", edit("Recovery", "newer.id().compareTo(to) > 0", "false"));
  }

  @Test
  void aSharedFileIsCondemnedWithItsFirstHolder() throws Exception {
    assertFound("core", "invariant 7", edit("JobFiles", "count > 1", "false"));
  }

  @Test
  void theBaseOfAnUnfinishedCheckpointIsReleased() throws Exception {
    assertFound("core", "invariant 7", edit("Draft", "open.base().equals(id)", "false"));
  }

  @Test
  void anAckRevivesADeletedFile() throws Exception {
    assertFound(
        "files",
        "invariant 7",
        edit("Acknowledge", "own && !files.condemned()", "!files.condemned()"));
  }

  @Test
  void anAckOfAReplacedAttemptCounts() throws Exception {
    assertFound(
        "core",
        "invariant 8",
        edit("CheckpointState", "!runs.began(this, task).equals(sender)", "false"));
  }

  @Test
  void aCommittingCheckpointOutlivesItsAttempt() throws Exception {
    assertFound("core", "invariant 8", edit("Decision", "open.mayBeWholeInStore() &&", "false &&"));
  }

  @Test
  void aFormerLeaderStartsAnAttempt() throws Exception {
    assertFound(
        "core",
        "invariant 8",
        edit("Decision", "!state.newestCompleted().equals(expected)", "false"));
  }

  @Test
  void anAdoptedJobContinuesFromTheOldLogsCheckpointAndRepeatsOutput() throws Exception {
    assertFound(
        "adoption",
        "lost log",
        edit(
            "Recovery",
            "next = next.withNewestCompleted(each.id());",
            "next = next.without(each.id());"));
  }

  @Test
  void aCheckpointBuildsOnAMissingFileAndNoneCompletesAgain() throws Exception {
    assertFound(
        "files", "liveness", edit("Taking", "state.files().lacks(wanted.segments())", "false"));
  }

  @Test
  void onlyTheFirstAckOfABatchProtectsItsFiles() throws Exception {
    assertFound(
        "batches",
        "invariant 7",
        edit("Acknowledge", "ack.handle().segments() != held", "held == null"));
  }

  @Test
  void aTaskThatHasNotRestartedIsTakenForAReplacedOne() throws Exception {
    assertFound(
        "regions", "invariant 2", edit("CheckpointState", "runs.began(this, task)", "attempt"));
  }

  @Test
  void retentionTakesTheCheckpointForARollback() throws Exception {
    assertFound(
        "rollbacks", "retention", edit("Draft", "!retention.kept().test(old.id())", "true"));
  }

  @Test
  void retentionTakesTheLastCheckpointWithAllReplicas() throws Exception {
    assertFound("rollbacks", "retention", edit("Retention", "replicated < older", "false"));
  }

  @Test
  void aUserDeletesTheRestorePoint() throws Exception {
    assertFound("batches", "cleanup", edit("Cleanup", "!jobEnded &&", "false &&"));
  }

  @Test
  void aCheckpointIsForgottenBeforeItIsMarked() throws Exception {
    assertFound("savepoints", "lost log", edit("Cleanup", "|| unmarked", ""));
  }

  @Test
  void anAbortedCheckpointIsRestoredBecauseItIsWhole() throws Exception {
    assertFound("batches", "lost log", edit(READER, "&& id > 0", "&& false"));
  }

  @Test
  void aPendingCheckpointIsPassedOver() throws Exception {
    assertFound(
        "batches",
        "lost log",
        edit(
            READER,
            "found != null && mayBeCommitted(found)",
            "found != null && found.completed() && mayBeCommitted(found)"));
  }

  @Test
  void aTornFileStopsTheRestore() throws Exception {
    assertFound(
        "batches", "lost log", edit(READER, "|| !MetadataCodec.endsWithItsChecksum(file)", ""));
  }

  @Test
  void anAbortedCheckpointIsRestoredBecauseItsStoredAcksAreWhole() throws Exception {
    assertFound(
        "stored acks",
        "lost log",
        edit("GivenUp", "one -> one.mayBeWholeInStore()", "one -> one.acks() == one.taskCount()"));
  }

  @Test
  void anAttemptBeginsBeforeTheReservedCheckpointIsMarked() throws Exception {
    assertFound(
        "stored acks",
        "lost log",
        edit(
            "Decision",
            "Taking.Begin.ifReserved(state, nowMillis).unfinished()",
            "state.unfinished()"));
  }

  @Test
  void aSavepointTakesTheReservedId() throws Exception {
    assertFound(
        "stored acks beside savepoints",
        "invariant 1",
        edit("Taking", "Begin.ifReserved(before, nowMillis)", "before"));
  }

  @Test
  void storedAcksAreOverlooked() throws Exception {
    assertFound("stored acks", "lost log", edit(READER, "stored.lastId() == 0", "true"));
  }

  @Test
  void theNewestStoredAcksCountAsCompleted() throws Exception {
    assertFound("stored acks", "lost log", edit(READER, "id < stored.lastId()", "true"));
  }

  @Test
  void theAgentBuildsOnAnAbortedCheckpoint() throws Exception {
    assertFound(
        "agent's bases",
        "agent",
        edit(
            AGENT,
            "new Key(running.getBaseCheckpoint(), id.task())",
            "new Key(id.checkpointId() - 1, id.task())"));
  }

  @Test
  void theAgentForgetsTheBaseOfARunningCheckpoint() throws Exception {
    assertFound(
        "agent's bases", "agent", edit(AGENT, "bases.add(running.getBaseCheckpoint());", ""));
  }

  @Test
  void theAgentDropsASnapshotThatIsFasterThanItsView() throws Exception {
    assertFound("agent", "agent", edit(AGENT, "checkpoint <= announced && ", ""));
  }

  @Test
  void theAgentDeletesTheSnapshotsOfTheRestorePoint() throws Exception {
    assertFound(
        "agent",
        "agent",
        edit(AGENT, "id.checkpointId() == view.getCompletedCheckpoint()", "false"));
  }

  @Test
  void theAgentDoesNotRepeatTheAckOfItsPredecessor() throws Exception {
    assertFound(
        "agent's restart", "invariant 2", edit(AGENT, "actions.acknowledge(id, uploaded);", ""));
  }

  @Test
  void theAgentAppendsToASegmentThatItsBaseLacks() throws Exception {
    assertFound("agent's bases", "agent", edit(APPENDS, "ofBase.contains(segment)", "true"));
  }
}
