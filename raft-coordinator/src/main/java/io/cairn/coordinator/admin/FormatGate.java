package io.cairn.coordinator.admin;

import io.cairn.coordinator.checkpoint.event.Event;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.rules.StopRules;
import io.cairn.coordinator.checkpoint.state.BadRecordOverride;
import io.cairn.coordinator.checkpoint.state.CheckpointSchedule;
import io.cairn.coordinator.checkpoint.state.RestoreOrigin;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.state.StopMode;
import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets a command through when the cluster has the {@link FormatLevel} that it needs: an older
 * member would not know what it says, and differ from the others. A new cluster begins at the first
 * level and raises it at once; so whoever comes that early waits for it.
 */
final class FormatGate {
  /** Twice as long as a leader takes to raise it, and well below {@link Limits#CONSENSUS}. */
  private static final Duration WAIT = Duration.ofMillis(1_500);

  private static final long LOOK_MILLIS = 50;

  private record Need(String what, int level) {}

  private FormatGate() {}

  /** Completed when the cluster knows all that the event says; or by a {@link ProblemException}. */
  static CompletableFuture<Integer> open(ReplicatedState replica, Event event) {
    Need most = Collections.max(needs(event), Comparator.comparingInt(Need::level));
    return await(replica, most, System.nanoTime() + WAIT.toNanos());
  }

  private static List<Need> needs(Event event) {
    List<Need> needs = new ArrayList<>(List.of(new Need("", FormatLevel.FIRST)));
    Set<Setting> settings = Set.of();
    if (event instanceof Event.SubmitJob submit) {
      settings = CheckpointSchedule.unusual(submit.spec().policy());
      if (!submit.spec().graph().fixedOperators().isEmpty()) {
        needs.add(new Need("an operator that keeps its parallelism", OperatorNode.FIXED_LEVEL));
      }
      if (submit.restore() != null && submit.restore().dropsStates()) {
        needs.add(new Need("dropping a single state", RestoreOrigin.PROOF_LEVEL));
      }
    } else if (event instanceof Event.SettingsChanged change) {
      settings = change.values().keySet();
    } else if (event instanceof Event.StopJob stop && stop.mode() == StopMode.CONTINUE) {
      needs.add(new Need("taking a stop back", StopRules.LEVEL));
    } else if (event instanceof Event.BadRecordsOverridden) {
      needs.add(new Need("a policy for bad records", BadRecordOverride.LEVEL));
    } else if (event instanceof Event.AgentRemoved) {
      needs.add(new Need("removing an agent", Event.AgentRemoved.LEVEL));
    }
    settings.forEach(setting -> needs.add(new Need(setting.shown(), setting.level())));
    return needs;
  }

  private static CompletableFuture<Integer> await(
      ReplicatedState replica, Need need, long untilNanos) {
    int level = replica.state().members().format();
    if (level >= need.level()) {
      return CompletableFuture.completedFuture(level);
    }
    if (System.nanoTime() - untilNanos > 0) {
      return CompletableFuture.failedFuture(
          ProblemException.of(
              409,
              "format-level",
              "%s needs format level %d, the cluster has %d until all its coordinators and agents"
                      .formatted(need.what(), need.level(), level)
                  + " are upgraded, and answer"));
    }
    return CompletableFuture.runAsync(
            () -> {}, CompletableFuture.delayedExecutor(LOOK_MILLIS, TimeUnit.MILLISECONDS))
        .thenCompose(passed -> await(replica, need, untilNanos));
  }
}
