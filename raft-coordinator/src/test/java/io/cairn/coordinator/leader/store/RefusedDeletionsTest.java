package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.state.value.JobId;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RefusedDeletionsTest {

  private static final JobId JOB = new JobId(1);

  private long seconds;
  private final RefusedDeletions deletions =
      new RefusedDeletions(() -> TimeUnit.SECONDS.toNanos(seconds));

  private void failAt(long second, IOException failure) {
    seconds = second;
    deletions.ended(JOB, failure);
  }

  @Test
  void lastingDenialsAreATroubleUntilTheSameJobsFilesAreDeleted() {
    failAt(0, new AccessDeniedException("f"));
    seconds = 6;
    assertNull(deletions.trouble(), "a single denial");
    failAt(6, new AccessDeniedException("f"));
    deletions.ended(new JobId(2), null);
    assertEquals(
        new ReplicaInfo.Trouble(6_000, "the store denies deletions: f"), deletions.trouble());
    deletions.ended(JOB, null);
    assertNull(deletions.trouble());
  }

  @Test
  void anOutageAndDenialsThatAreNotRepeatedAreNoTrouble() {
    failAt(0, new IOException("connection refused"));
    failAt(6, new IOException("connection refused"));
    assertNull(deletions.trouble());
    failAt(10, new AccessDeniedException("f"));
    failAt(16, new AccessDeniedException("f"));
    seconds = 100;
    assertNull(deletions.trouble());
  }
}
