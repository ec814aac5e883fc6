package io.cairn.chaos.report;

import io.cairn.chaos.check.Round;
import io.cairn.chaos.harness.ChaosResult;
import io.cairn.process.history.HistoryEvent;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the outcomes of the checkpoints that were in progress when one kind of fault was injected.
 *
 * @param injectionsMidway how many injections hit at least one checkpoint that had some of its
 *     acks, but not all
 * @param underWay how many checkpoints were in progress
 * @param midway how many of these checkpoints had some of their acks, but not all
 * @param completed how many of the checkpoints in progress completed
 * @param salvaged how many of them completed even though the execution of the job that took them
 *     had already ended
 * @param aborted how many of them were aborted, by reason
 */
record CheckpointOutcomes(
    int injectionsMidway,
    int underWay,
    int midway,
    int completed,
    int salvaged,
    Map<String, Integer> aborted) {
  private static final CheckpointOutcomes NONE = new CheckpointOutcomes(0, 0, 0, 0, 0, Map.of());

  /** Returns the counts for each fault name. */
  static Map<String, CheckpointOutcomes> of(ChaosResult result) {
    Set<String> salvaged = salvaged(result);
    Map<String, CheckpointOutcomes> outcomes = new TreeMap<>();
    for (Round round : result.rounds()) {
      if (round.hit()) {
        CheckpointOutcomes all = outcomes.getOrDefault(round.nemesis(), NONE).plus(round);
        for (Round.PendingCheckpoint pending : round.checkpoints()) {
          all = all.plus(pending, salvaged.contains(pending.jobId() + "/" + pending.checkpoint()));
        }
        outcomes.put(round.nemesis(), all);
      }
    }
    return outcomes;
  }

  private CheckpointOutcomes plus(Round round) {
    boolean met = round.checkpoints().stream().anyMatch(Round.PendingCheckpoint::midway);
    return new CheckpointOutcomes(
        injectionsMidway + (met ? 1 : 0), underWay, midway, completed, salvaged, aborted);
  }

  private CheckpointOutcomes plus(Round.PendingCheckpoint pending, boolean outlived) {
    Map<String, Integer> reasons = new TreeMap<>(aborted);
    if (!pending.completed()) {
      String reason = pending.outcome().isEmpty() ? "undecided" : pending.outcome();
      int end = reason.indexOf(':');
      reasons.merge(end < 0 ? reason : reason.substring(0, end), 1, Integer::sum);
    }
    return new CheckpointOutcomes(
        injectionsMidway,
        underWay + 1,
        midway + (pending.midway() ? 1 : 0),
        completed + (pending.completed() ? 1 : 0),
        salvaged + (pending.completed() && outlived ? 1 : 0),
        reasons);
  }

  private static Set<String> salvaged(ChaosResult result) {
    Set<String> names = new HashSet<>();
    result
        .histories()
        .values()
        .forEach(
            events -> {
              for (HistoryEvent event : events) {
                if (event.kind().equals("checkpoint") && !event.text("salvage").isEmpty()) {
                  names.add(event.number("job") + "/" + event.number("checkpoint"));
                }
              }
            });
    return names;
  }
}
