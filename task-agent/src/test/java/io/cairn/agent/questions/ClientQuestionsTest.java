package io.cairn.agent.questions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.cairn.protocol.v1.ClientAnswer;
import io.cairn.protocol.v1.ClientQuestion;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ClientQuestionsTest {
  private long nanos;
  private final ClientQuestions questions = new ClientQuestions(() -> nanos);

  private ClientAnswer result(long job, long attempt, int offset) {
    questions.ask(
        ClientQuestion.newBuilder()
            .setJobId(job)
            .setAttempt(attempt)
            .setResult(true)
            .setOffset(offset)
            .build(),
        (any, request) -> Optional.empty());
    return questions.answers().get(0);
  }

  @Test
  void aLongResultComesInPagesAndOnlyForItsAttempt() {
    byte[] bytes = new byte[ClientQuestions.PAGE_BYTES + 10];
    new Random(1).nextBytes(bytes);
    questions.keepResult(7, 2, bytes);
    ByteString joined =
        result(7, 2, 0).getPage().concat(result(7, 2, ClientQuestions.PAGE_BYTES).getPage());
    assertArrayEquals(bytes, joined.toByteArray());
    assertFalse(result(7, 3, 0).getFound());
    assertFalse(result(8, 2, 0).getFound());
  }

  @Test
  void resultsAreDroppedByAgeAndBySize() {
    questions.keepResult(1, 1, new byte[ClientQuestions.MAX_BYTES / 2 + 1]);
    questions.keepResult(2, 1, new byte[ClientQuestions.MAX_BYTES / 2]);
    assertFalse(result(1, 1, 0).getFound());
    assertTrue(result(2, 1, 0).getFound());
    nanos += ClientQuestions.KEPT_FOR.toNanos() + 1;
    assertEquals(List.of(), questions.answers());
    assertFalse(result(2, 1, 0).getFound());
  }

  @Test
  void anAnswerDoesNotReachTheNextLeader() {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    questions.ask(
        ClientQuestion.newBuilder().setJobId(1).build(), (job, request) -> Optional.of(answer));
    questions.sessionLost();
    answer.complete(new byte[1]);
    assertEquals(List.of(), questions.answers());
  }
}
