package io.cairn.coordinator.protocol;

import io.cairn.coordinator.protocol.value.Utf8;

/**
 * Why a checkpoint was aborted.
 *
 * @param reason the reason, for programs
 * @param detail the caller's explanation, of at most 512 bytes; it may be empty
 * @param task the task that caused the abort, by declining the checkpoint or by failing. For a
 *     timeout, it is the lowest-numbered task that had not acknowledged. The value is {@link
 *     #NO_TASK} if no single task caused the abort
 * @param who the user who aborted the checkpoint; empty if no user did
 * @param uploadRefused whether the task has declined because its upload has failed
 */
public record AbortCause(
    AbortReason reason, String detail, int task, String who, boolean uploadRefused) {
  /** Means that no single task caused the abort. */
  public static final int NO_TASK = -1;

  private static final int MAX_DETAIL_BYTES = 512;

  /** Shortens the detail to its limit. */
  public AbortCause {
    detail = Utf8.cut(detail, MAX_DETAIL_BYTES);
  }

  public AbortCause(AbortReason reason, String detail, int task, String who) {
    this(reason, detail, task, who, false);
  }

  public static AbortCause of(AbortReason reason, String detail) {
    return new AbortCause(reason, detail, NO_TASK, "");
  }

  public static AbortCause of(AbortReason reason, String detail, int task) {
    return new AbortCause(reason, detail, task, "");
  }

  public AbortCause withDetail(String now) {
    return new AbortCause(reason, now, task, who, uploadRefused);
  }

  /** Returns whether a single task caused the abort. */
  public boolean hasTask() {
    return task != NO_TASK;
  }
}
