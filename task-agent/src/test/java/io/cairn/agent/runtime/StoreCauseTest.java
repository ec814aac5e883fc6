package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreCauseTest {
  private static final StoreTrouble EXPIRED = StoreTrouble.EXPIRED_CREDENTIALS;

  private static TaskFailure failure(String message, IOException cause) {
    return TaskFailure.of(0, new IllegalStateException(message, cause), false);
  }

  @Test
  void aTroubleThatAJobHasWrappedIsFoundAndNamed() {
    IOException marked = EXPIRED.marking(new IOException(EXPIRED.cause() + ": f"));
    IOException ofOwnClient =
        new IOException("Old (Service: Amazon S3; Status Code: 400; Error Code: ExpiredToken)");
    for (IOException cause : List.of(marked, ofOwnClient)) {
      assertTrue(failure("no", cause).isOfStore());
      assertEquals(EXPIRED.cause() + ": IllegalStateException: no", failure("no", cause).reason());
    }
    assertEquals(
        "IllegalStateException: " + EXPIRED.cause(), failure(EXPIRED.cause(), marked).reason());
  }

  @Test
  void anotherFailureKeepsItsReason() {
    assertEquals(
        "IllegalStateException: no", failure("no", new IOException("Connection refused")).reason());
  }

  @Test
  void anExceptionThatOnlyHasTheWordsOfATroubleIsTheJobsOwn() {
    for (StoreTrouble trouble : StoreTrouble.values()) {
      assertFalse(failure(trouble.cause(), new IOException(trouble.cause() + ": f")).isOfStore());
    }
  }
}
