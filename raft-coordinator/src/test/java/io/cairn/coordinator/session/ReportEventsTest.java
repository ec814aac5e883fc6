package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.UnknownFieldSet;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.process.text.PrivateText;
import io.cairn.protocol.v1.AgentReport;
import io.cairn.protocol.v1.TaskPhase;
import io.cairn.protocol.v1.TaskStatusUpdate;
import io.cairn.storage.blob.StoreTrouble;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ReportEventsTest {
  @ParameterizedTest
  @EnumSource(
      value = TaskPhase.class,
      names = {"TASK_PHASE_UNSPECIFIED", "UNRECOGNIZED"},
      mode = EnumSource.Mode.EXCLUDE)
  void theLeaderAndNotTheAgentSetsTheSalvageWait(TaskPhase phase) {
    TaskStatusUpdate.Builder status =
        TaskStatusUpdate.newBuilder()
            .setJobId(1)
            .setAttempt(1)
            .setPhase(phase)
            .setUnknownFields(
                UnknownFieldSet.newBuilder()
                    .addField(7, UnknownFieldSet.Field.newBuilder().addVarint(3_600_000).build())
                    .build());
    AgentReport report = AgentReport.newBuilder().addStatuses(status).build();
    JobEvent.TaskStatusUpdate event =
        (JobEvent.TaskStatusUpdate) ReportEvents.of(report, false, 13).get(0);
    boolean ends = phase == TaskPhase.TASK_PHASE_FAILED;
    assertEquals(ends ? SalvageWait.OFFERED : SalvageWait.NONE, event.salvage());
  }

  @Test
  void aStoreIsBlamedIfTheReasonNamesItsTroubleOrIfTheLeaderCannotUseIt() {
    String revoked = "IOException: " + StoreTrouble.UNKNOWN_CREDENTIALS.cause() + ": 403";
    assertTrue(blamesStore(TaskPhase.TASK_PHASE_FAILED, revoked, false));
    assertTrue(blamesStore(TaskPhase.TASK_PHASE_DECLINED, revoked, false));
    assertTrue(blamesStore(TaskPhase.TASK_PHASE_FAILED, "IOException: no", true));
    assertFalse(blamesStore(TaskPhase.TASK_PHASE_FAILED, "IOException: no", false));
    assertFalse(blamesStore(TaskPhase.TASK_PHASE_RUNNING, "", true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theVerdictOfAnAgentCountsWhateverTheReasonSays(boolean ofStore) {
    TaskStatusUpdate.Builder status =
        TaskStatusUpdate.newBuilder()
            .setJobId(1)
            .setAttempt(1)
            .setPhase(TaskPhase.TASK_PHASE_FAILED)
            .setReason(ofStore ? "IOException: no" : StoreTrouble.UNAVAILABLE.cause())
            .setOfStore(ofStore);
    assertEquals(ofStore, event(status, 16).storeOutage());
  }

  @Test
  void onlyAnAgentWithoutCodesIsJudgedByItsWordsForAnUpload() {
    TaskStatusUpdate.Builder status =
        TaskStatusUpdate.newBuilder()
            .setJobId(1)
            .setAttempt(1)
            .setPhase(TaskPhase.TASK_PHASE_DECLINED)
            .setReason("its snapshot cannot be uploaded: no");
    assertTrue(event(status, 16).uploadRefused());
    assertFalse(event(status, 15).uploadRefused());
    assertFalse(event(status.setOfStore(false), 16).uploadRefused());
    assertTrue(event(status.setReason("no").setUploadRefused(true), 16).uploadRefused());
  }

  private static boolean blamesStore(TaskPhase phase, String reason, boolean storeIsOut) {
    TaskStatusUpdate.Builder status =
        TaskStatusUpdate.newBuilder().setJobId(1).setAttempt(1).setPhase(phase).setReason(reason);
    AgentReport report = AgentReport.newBuilder().addStatuses(status).build();
    return ((JobEvent.TaskStatusUpdate) ReportEvents.of(report, storeIsOut, 13).get(0))
        .storeOutage();
  }

  @Test
  void onlyWhatTheAgentCallsPublicIsShownToViewers() {
    TaskStatusUpdate.Builder status =
        TaskStatusUpdate.newBuilder()
            .setJobId(1)
            .setAttempt(1)
            .setPhase(TaskPhase.TASK_PHASE_FAILED)
            .setReason("IOException: key 42 is odd")
            .setTrace("42");

    assertEquals("IOException: …", PrivateText.forViewer(event(status, 13).reason()));
    assertEquals("…", PrivateText.forViewer(event(status, 13).trace()));
    status.addAllPublicRanges(List.of(0, 17, 19, 26));
    assertEquals("IOException: key … is odd", PrivateText.forViewer(event(status, 13).reason()));
    assertEquals(status.getReason(), event(status, 12).reason());
    assertEquals("", event(status, 12).trace());
  }

  private static JobEvent.TaskStatusUpdate event(TaskStatusUpdate.Builder status, int level) {
    AgentReport report = AgentReport.newBuilder().addStatuses(status).build();
    return (JobEvent.TaskStatusUpdate) ReportEvents.of(report, false, level).get(0);
  }
}
