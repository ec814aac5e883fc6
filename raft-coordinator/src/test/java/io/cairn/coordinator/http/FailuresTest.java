package io.cairn.coordinator.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.replication.RuleFailedException;
import org.junit.jupiter.api.Test;

class FailuresTest {
  @Test
  void theSenderOfACommandThatWouldThrowLearnsWhyAndThatNothingHasChanged() {
    String detail = Failures.problemOf(new RuleFailedException("a rule would fail")).detail();

    assertTrue(detail.startsWith("a rule would fail"), detail);
    assertTrue(detail.contains("has changed nothing"), detail);
  }
}
