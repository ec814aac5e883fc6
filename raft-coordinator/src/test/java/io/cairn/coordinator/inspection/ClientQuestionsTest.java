package io.cairn.coordinator.inspection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.diagnostics.Diagnostic;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ClientQuestionsTest {
  private static final AgentId A1 = new AgentId("a1");
  private static final AgentId A2 = new AgentId("a2");
  private static final Duration LONG = Duration.ofHours(1);
  private final ClientQuestions questions = new ClientQuestions();

  private Optional<CompletableFuture<Map<AgentId, ByteString>>> ask(
      Diagnostic kind, Duration patience) {
    return questions.askEach(new ClientQuestions.AboutProcess(kind), Set.of(A1, A2), patience);
  }

  @Test
  void aDiagnosticWaitsForEveryAgentButNotForEver() throws Exception {
    var answers = ask(Diagnostic.DISK, LONG).orElseThrow();
    ByteString bytes = ByteString.copyFromUtf8("{}");
    questions.answered(
        questions.next(A1).orElseThrow().number(),
        A1,
        Optional.of(new ClientQuestions.Page(bytes, 2, 0)));
    assertFalse(answers.isDone());
    questions.answered(questions.next(A2).orElseThrow().number(), A2, Optional.empty());
    assertEquals(Map.of(A1, bytes), answers.getNow(null));
    assertEquals(
        Map.of(), ask(Diagnostic.DISK, Duration.ZERO).orElseThrow().get(1, TimeUnit.MINUTES));
  }

  @Test
  void eachKindHasItsOwnLimitAndLeavesRoomForTheClientsOfJobs() {
    for (Diagnostic kind : Diagnostic.values()) {
      for (int i = 0; i <= ClientQuestions.MAX_DIAGNOSTICS; i++) {
        assertEquals(i < ClientQuestions.MAX_DIAGNOSTICS, ask(kind, LONG).isPresent());
      }
    }
    var result = new ClientQuestions.Question(new JobId(1), new Attempt(1), Optional.empty(), 0);
    assertTrue(questions.ask(result, Set.of(A1)).isPresent());
    questions.clear();
  }
}
