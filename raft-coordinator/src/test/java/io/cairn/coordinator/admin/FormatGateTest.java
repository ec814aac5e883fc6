package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.value.JobId;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FormatGateTest {
  private static final Reply DONE = Reply.ok("done");

  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();

  @BeforeEach
  void found() {
    replica.applyAsOther(List.of(new Event.Bootstrap("cluster-1")));
  }

  private CompletableFuture<Reply> set(Setting... settings) {
    SortedMap<Setting, Long> values = new TreeMap<>();
    List.of(settings).forEach(setting -> values.put(setting, 1L));
    Event change = new Event.SettingsChanged("r", new JobId(1), "ann", 0, values);
    return FormatGate.open(replica, change).thenApply(level -> DONE);
  }

  @Test
  void whatEveryReleaseKnowsNeedsNoWait() {
    assertEquals(DONE, set(Setting.RETAINED).getNow(null));
    assertEquals(DONE, set().getNow(null));
  }

  @Test
  void aNewClusterIsWaitedFor() throws Exception {
    CompletableFuture<Reply> early = set(Setting.RETAINED, Setting.RECOVERY_GOAL_MILLIS);
    assertFalse(early.isDone());
    replica.applyAsOther(List.of(new Event.FormatRaised(Setting.RECOVERY_GOAL_MILLIS.level())));
    assertEquals(DONE, early.get(60, TimeUnit.SECONDS));
  }

  @Test
  void anOlderMemberIsToldOf() {
    CompletionException refused =
        assertThrows(CompletionException.class, () -> set(Setting.RECOVERY_GOAL_MILLIS).join());
    Problem problem = Failures.problemOf(refused);
    assertEquals("format-level", problem.code());
    assertEquals(
        "recoveryGoalMillis needs format level 5, the cluster has 1 until all its coordinators and"
            + " agents are upgraded, and answer",
        problem.detail());
  }
}
