package io.cairn.agent.session;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.HeartbeatReply;
import org.junit.jupiter.api.Test;

class TaskMoveWaitTest {
  private final TaskMoveWait wait = new TaskMoveWait(7, 0);

  private static HeartbeatReply reply(long sequence, boolean stay) {
    return HeartbeatReply.newBuilder().setSequence(sequence).setStay(stay).build();
  }

  @Test
  void onlyTheReplyToAHeartbeatThatAnnouncedTheStopEndsTheWait() {
    wait.replied(reply(7, false), 1);
    wait.replied(reply(8, true), 2);
    assertFalse(wait.over().isDone());

    wait.replied(reply(9, false), 3);

    assertTrue(wait.over().isDone());
  }

  @Test
  void theWaitOutlastsAnElectionButNotTheLossOfAllCoordinators() {
    wait.replied(reply(8, true), 60_000);
    wait.hasNoLeader(true, 60_000 + TaskMoveWait.NO_LEADER_MILLIS - 1);
    assertFalse(wait.over().isDone());

    wait.hasNoLeader(true, 60_000 + TaskMoveWait.NO_LEADER_MILLIS);

    assertTrue(wait.over().isDone());
  }

  @Test
  void anAgentWithoutTasksDoesNotWaitForALeader() {
    wait.hasNoLeader(false, 1);

    assertTrue(wait.over().isDone());
  }
}
