package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StoreCauseTest {
  private static String reason(String message, String ofCause) {
    return TaskFailure.of(0, new IllegalStateException(message, new IOException(ofCause)), false)
        .reason();
  }

  @Test
  void theReasonNamesATroubleThatAJobHasWrapped() {
    String expired = StoreTrouble.EXPIRED_CREDENTIALS.cause();
    assertEquals(expired + ": IllegalStateException: no", reason("no", expired + ": f"));
    assertEquals(
        expired + ": IllegalStateException: no",
        reason("no", "Old (Service: Amazon S3; Status Code: 400; Error Code: ExpiredToken)"));
    assertEquals("IllegalStateException: " + expired, reason(expired, expired));
  }

  @Test
  void anotherFailureKeepsItsReason() {
    assertEquals("IllegalStateException: no", reason("no", "Connection refused"));
  }
}
