package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.admin.answer.Churn;
import io.cairn.coordinator.cluster.Ages;
import io.cairn.coordinator.replication.Lateness;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Batch;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.ClusterState;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ChurnTest {
  private static final long BEGIN = 1_700_000_000_000L;
  private static final Lateness LATE =
      new Lateness(Duration.ofSeconds(5), Duration.ofSeconds(4), Duration.ofMillis(1_840));

  /** What is told at the last of these seconds, when leaders began at the others. */
  private static @Nullable Churn afterLeadersAt(long... seconds) {
    return afterLeadersAt(LATE, seconds);
  }

  private static @Nullable Churn afterLeadersAt(Lateness lateness, long... seconds) {
    Batch founding = new Batch(0, BEGIN, List.of(new MemberEvent.Bootstrap("cluster-1")));
    ClusterState state = StateMachine.apply(ClusterState.empty(), founding).next();
    Ages ages = Ages.first(state);
    long last = 0;
    for (int term = 1; term < seconds.length; term++) {
      long passed = 1_000 * (seconds[term - 1] - last);
      last = seconds[term - 1];
      // The clock on the wall of each is wrong by another hour.
      long wall = BEGIN + 3_600_000L * (term % 3);
      Batch batch = new Batch(passed, wall, List.of(new MemberEvent.LeaderStarted(term, "c1")));
      state = StateMachine.apply(state, batch).next();
      ages = ages.at(state, 0);
    }
    return ChurnCheck.of(
        state, ages.at(state, 1_000 * (seconds[seconds.length - 1] - last)), lateness);
  }

  @Test
  void aLossAndItsSuccessorAreNoChurn() {
    assertNull(afterLeadersAt(1, 70, 100, 110));
  }

  @Test
  void leadersThatAPersonMovesAreNoChurnWhileAllHearEachOtherInTime() {
    Duration usual = Duration.ofMillis(300);
    Lateness calm = new Lateness(usual, Duration.ZERO, Duration.ofMillis(40));
    assertNull(afterLeadersAt(calm, 1, 60, 70, 80, 90, 100, 110));
    Lateness fixed = new Lateness(usual, Duration.ZERO, Duration.ofMillis(250));
    assertNotNull(
        afterLeadersAt(fixed, 1, 60, 70, 80, 90, 100, 110), "a timeout that is set does not grow");
  }

  @Test
  void manyLeadersInAMinuteAreToldWithTheirCause() {
    Churn churn = afterLeadersAt(1, 60, 70, 80, 90, 100, 110);
    assertEquals(5, churn.leaders());
    assertEquals(1_840, churn.latestMillis());
    assertEquals(
        "5 leaders in the last minute: the processors or disks are too busy, or the network between"
            + " coordinators is bad (their messages arrive up to 1.8 s late); give the"
            + " coordinators more CPU and dedicated disks",
        churn.what());
    assertEquals(
        "busy processors or disks, or a bad network: messages arrive 1.8 s late",
        ChurnCheck.cause(churn));
    assertNull(afterLeadersAt(1, 60, 70, 80, 90, 100, 170));
  }
}
