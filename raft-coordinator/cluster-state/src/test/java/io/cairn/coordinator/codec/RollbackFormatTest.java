package io.cairn.coordinator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.UpgradeStatus;
import io.cairn.coordinator.state.value.JobId;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The golden log of withdrawals and of returns to a cut, as format level 14 has them. */
class RollbackFormatTest {
  /** The log withdraws an upgrade, returns to a cut, and ends while that return is being undone. */
  @Test
  void aReturnOnProbationIsReadFromTheLogAndFromASnapshot() throws IOException {
    JobState job = GoldenFilesTest.throughASnapshot("log-rollbacks.txt").existing(new JobId(1));
    assertEquals(UpgradeStatus.STARTING, job.versions().upgrade().status());
    assertNotNull(job.versions().upgrade().toCut());
    assertEquals(2, job.versions().upgrade().request().step().returnsTo());
  }
}
