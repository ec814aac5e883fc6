package io.cairn.agent.task.exchange;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The checkpoints that are running, according to the coordinator's latest message. This class is
 * immutable.
 *
 * @param highestKnown the highest checkpoint id that any coordinator has mentioned. A checkpoint
 *     with a higher id may or may not be running, because its barrier can reach a task before the
 *     coordinator's message does.
 * @param running the ids of the running checkpoints
 */
public record CheckpointView(long highestKnown, SortedSet<Long> running) {
  /** The view before the first message from a coordinator. */
  public static final CheckpointView NOTHING = new CheckpointView(0, new TreeSet<>());

  /** Copies the set. */
  public CheckpointView {
    running = Collections.unmodifiableSortedSet(new TreeSet<>(running));
  }

  /**
   * Returns the view after a new message from a coordinator. The highest known id never decreases.
   */
  public CheckpointView next(long settledUpTo, Collection<Long> nowRunning) {
    SortedSet<Long> running = new TreeSet<>(nowRunning);
    long highest = running.isEmpty() ? settledUpTo : Math.max(settledUpTo, running.last());
    return new CheckpointView(Math.max(highestKnown, highest), running);
  }

  /** Returns whether a checkpoint is known to be over, so that it needs no more snapshots. */
  public boolean isOver(long checkpointId) {
    return checkpointId <= highestKnown && !running.contains(checkpointId);
  }
}
