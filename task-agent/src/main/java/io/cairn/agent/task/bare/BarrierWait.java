package io.cairn.agent.task.bare;

import java.util.concurrent.TimeUnit;

/**
 * Lets a slow task wait a moment for the barriers of an unaligned checkpoint, instead of beginning
 * its next message. The task sees a barrier only between two messages, and may first have to grant
 * the credit for it. Without the wait, each checkpoint would last two or three messages longer.
 */
final class BarrierWait {
  /** A task with faster messages looks for barriers often enough. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  /** A barrier that needs longer than this is held up by another slow task. */
  private static final long LONGEST_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** A checkpoint costs the task at most the time of this many messages. */
  private static final int MESSAGES = 2;

  private int stepMessages;
  private long stepNanos;
  private long messageNanos;
  private long awaited;
  private long untilNanos;

  /** Notes a step that the next one follows at once, which shows how long its messages took. */
  void continuesAfter(int messages, long begunNanos) {
    stepMessages = messages;
    stepNanos = begunNanos;
  }

  /**
   * Returns for how much longer the task should not read. Each step calls this once.
   *
   * @param checkpointId the unaligned checkpoint whose barriers the task lacks, or 0
   */
  long remainingNanos(long checkpointId, long now) {
    if (stepMessages > 0) {
      messageNanos = (now - stepNanos) / stepMessages;
      stepMessages = 0;
    }
    if (checkpointId > awaited && messageNanos >= SLOW_NANOS) {
      awaited = checkpointId;
      untilNanos = now + Math.min(LONGEST_NANOS, MESSAGES * messageNanos);
    }
    return checkpointId != 0 && checkpointId == awaited ? Math.max(0, untilNanos - now) : 0;
  }
}
