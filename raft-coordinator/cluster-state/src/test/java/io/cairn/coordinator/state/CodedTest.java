package io.cairn.coordinator.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.coordinator.protocol.AbortReason;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.snapshot.SnapshotPhase;
import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.coordinator.state.model.AgentStatus;
import io.cairn.coordinator.state.model.AttemptStatus;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.value.TaskPhase;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CodedTest {
  @ParameterizedTest
  @EnumSource
  void aConstantIsFoundByItsCode(AbortReason reason) {
    assertSame(reason, Coded.of(AbortReason.class, reason.code()));
  }

  @ParameterizedTest
  @ValueSource(ints = {Integer.MIN_VALUE, -1, 0, 4, Integer.MAX_VALUE})
  void aCodeThatNoneHasIsRefused(int code) {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> Coded.of(SnapshotPhase.class, code));
    assertEquals("SnapshotPhase has no code " + code, refused.getMessage());
  }

  @Test
  void aRefusalNamesTheRecordThatAnEnumBelongsTo() {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> Coded.of(OperatorNode.Kind.class, 9));
    assertEquals("OperatorNode.Kind has no code 9", refused.getMessage());
  }

  /** Their places are in every log: new ones come behind the last. */
  @Test
  void theConstantsKeepTheirPlaces() {
    assertPlaces(
        AbortReason.class,
        "TIMEOUT DECLINED NEWER_ATTEMPT NEWER_COMPLETION METADATA_FAILED TASK_LOST JOB_ENDED PERSON"
            + " FILES_GONE");
    assertPlaces(AgentStatus.class, "REGISTERED LOST DRAINING RETURNED FENCED");
    assertPlaces(AttemptStatus.class, "DEPLOYING RUNNING FAILED ENDED");
    assertPlaces(
        CheckpointKind.class,
        "PERIODIC MANUAL FINAL SAVEPOINT FINAL_SAVEPOINT RELOCATION RESCALE UPGRADE");
    assertPlaces(UpgradeStatus.class, "PREPARING CUTTING STARTING DONE ROLLED_BACK");
    assertPlaces(
        CheckpointStatus.class,
        "REQUESTING EXECUTING COMMITTING COMPLETED ABORTED SUBSUMED DISCARDED");
    assertPlaces(Edge.Partitioning.class, "FORWARD HASH REBALANCE");
    assertPlaces(
        JobStatus.class,
        "SUBMITTED DEPLOYING RUNNING SALVAGING RESTARTING STOPPING FINISHED FAILED CANCELLED HELD");
    assertPlaces(MemberChange.Kind.class, "ADDED CORRECTED REMOVED NOT_ADDED");
    assertPlaces(OperatorNode.Kind.class, "SOURCE TRANSFORM SINK");
    assertPlaces(
        Outcome.Code.class, "INVALID NOT_FOUND CONFLICT STALE FENCED LIMIT NOT_BOOTSTRAPPED");
    assertPlaces(SnapshotPhase.class, "STARTED LOCAL ACKED");
    assertPlaces(StopMode.class, "CANCEL DRAIN SAVEPOINT CONTINUE");
    assertPlaces(TaskPhase.class, "RUNNING END_OF_INPUT FAILED STARTED LOCAL DECLINED");
  }

  private static void assertPlaces(Class<? extends Enum<?>> type, String names) {
    List<String> now = Arrays.stream(type.getEnumConstants()).map(Enum::name).toList();
    List<String> then = List.of(names.split(" "));
    assertEquals(then, now.subList(0, then.size()), type.getName());
  }
}
