package io.cairn.agent.task.exchange;

import java.util.BitSet;
import java.util.SortedSet;

/**
 * Decides when a task with several input channels takes its snapshot for a checkpoint.
 *
 * <p>In an <em>aligned checkpoint</em>, the task stops reading a channel once it has read the
 * barrier from it. Such a channel is called <em>held</em>. When all channels are held, the task
 * takes its snapshot and reads all channels again. The idea is from K. M. Chandy and L. Lamport
 * (1985). This form is algorithm 1 in P. Carbone et al., Lightweight Asynchronous Snapshots (2015).
 *
 * <p>In an <em>unaligned checkpoint</em>, a barrier counts as soon as it has arrived, even if
 * unread records are queued before it. These in-flight records are stored in the snapshot. (P.
 * Carbone et al., State Management in Apache Flink, 2017; Flink's FLIP-76.)
 *
 * <p>Each channel delivers barriers in the order of their ids. If a barrier with a higher id
 * arrives during an alignment, an upstream task has skipped the lower checkpoint. That checkpoint
 * can never complete, so its alignment is abandoned.
 *
 * <p>This class only keeps track of barriers, and {@link io.cairn.agent.task.InputHead} acts on its
 * decisions. Only the task's thread may use this class.
 */
public final class BarrierAligner {
  private final int channels;
  private final BitSet held;

  /** The channels whose barrier has arrived but is still queued behind unread records. */
  private final BitSet unread;

  private final BitSet unaligned;
  private CheckpointView view = CheckpointView.NOTHING;
  private long aligning;
  private long passed;

  /** What the task must do after a barrier. */
  public enum Decision {
    /**
     * Ignore the barrier and continue reading, because its checkpoint needs no snapshot any more.
     */
    IGNORE,
    /** Wait for the other channels' barriers. Do not read past this barrier until then. */
    HOLD,
    /** All barriers have arrived. Take the snapshot, then read all channels again. */
    TAKE
  }

  public BarrierAligner(int channels) {
    this.channels = channels;
    this.held = new BitSet(channels);
    this.unread = new BitSet(channels);
    this.unaligned = new BitSet(channels);
  }

  /**
   * Registers a barrier that the task has read. The task has thus also read all records that
   * precede the barrier in its channel.
   */
  public Decision barrier(int channel, long checkpointId) {
    return barrier(channel, checkpointId, held);
  }

  /**
   * Registers a barrier of an unaligned checkpoint that is still queued behind unread records. If
   * the result is {@code HOLD}, the task may continue to read the channel up to the barrier.
   */
  public Decision unalignedBarrier(int channel, long checkpointId) {
    return barrier(channel, checkpointId, unread);
  }

  private Decision barrier(int channel, long checkpointId, BitSet as) {
    if (checkpointId <= passed || checkpointId < aligning || view.isOver(checkpointId)) {
      return Decision.IGNORE;
    }
    if (checkpointId > aligning) {
      endAlignment();
      aligning = checkpointId;
    }
    unread.clear(channel);
    as.set(channel);
    if (held.cardinality() + unread.cardinality() < channels) {
      return Decision.HOLD;
    }
    unaligned.clear();
    unaligned.or(unread);
    endAlignment();
    return Decision.TAKE;
  }

  /**
   * Updates the set of running checkpoints, and abandons the alignment if its checkpoint is over.
   */
  public void view(CheckpointView now) {
    view = now;
    if (aligning != 0 && now.isOver(aligning)) {
      endAlignment();
    }
  }

  public boolean isHeld(int channel) {
    return held.get(channel);
  }

  /**
   * Returns whether this checkpoint's barrier is registered for the channel, whether or not the
   * task has read it.
   */
  public boolean hasArrived(int channel, long checkpointId) {
    return aligning == checkpointId && (held.get(channel) || unread.get(channel));
  }

  /**
   * Returns whether the channel's barrier was still unread when the last snapshot was taken. If so,
   * the unread records before that barrier are in-flight records.
   */
  public boolean hasInFlightRecords(int channel) {
    return unaligned.get(channel);
  }

  /**
   * Returns the lowest running checkpoint for which the task may still take a snapshot, or 0 if
   * there is none.
   */
  public long next() {
    SortedSet<Long> later = view.running().tailSet(Math.max(passed + 1, aligning));
    return later.isEmpty() ? 0 : later.first();
  }

  /** Returns the checkpoint whose barriers are being aligned, or 0 if there is none. */
  public long aligning() {
    return aligning;
  }

  /** Returns the number of held channels. */
  public int heldChannels() {
    return held.cardinality();
  }

  /** Returns the lowest channel that is not held, or the number of channels if all are held. */
  public int firstAwaited() {
    return held.nextClearBit(0);
  }

  private void endAlignment() {
    held.clear();
    unread.clear();
    passed = Math.max(passed, aligning);
    aligning = 0;
  }
}
