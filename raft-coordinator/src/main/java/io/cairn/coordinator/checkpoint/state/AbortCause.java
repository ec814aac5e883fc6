package io.cairn.coordinator.checkpoint.state;

import io.cairn.coordinator.checkpoint.value.Field;
import io.cairn.coordinator.checkpoint.value.Hash64;
import io.cairn.coordinator.checkpoint.value.Text;

/**
 * Why a checkpoint was aborted.
 *
 * @param reason the reason, for programs
 * @param detail an explanation for people, of at most 512 bytes; it may be empty
 * @param task the task that caused the abort, by declining the checkpoint or by failing. For a
 *     timeout, it is the lowest-numbered task that had not acknowledged. The value is {@link
 *     #NO_TASK} if no single task caused the abort
 * @param who the user who aborted the checkpoint; empty if no user did
 */
public record AbortCause(
    @Field(12) AbortReason reason,
    @Field(13) String detail,
    @Field(value = 22, absent = AbortCause.NO_TASK) int task,
    @Field(23) String who) {
  /** Means that no single task caused the abort. */
  public static final int NO_TASK = -1;

  /** Shortens the detail to its limit. */
  public AbortCause {
    detail = Text.reason(detail);
  }

  public static AbortCause of(AbortReason reason, String detail) {
    return new AbortCause(reason, detail, NO_TASK, "");
  }

  public static AbortCause of(AbortReason reason, String detail, int task) {
    return new AbortCause(reason, detail, task, "");
  }

  public AbortCause withDetail(String now) {
    return new AbortCause(reason, now, task, who);
  }

  /** Returns the reason and its explanation, for people. */
  public String shown() {
    return reason + (detail.isEmpty() ? "" : ": " + detail);
  }

  /** Returns whether a single task caused the abort. */
  public boolean hasTask() {
    return task != NO_TASK;
  }

  /**
   * Adds the fields that are set to a hash. The task is added only for a timeout. In the other
   * cases it is only displayed.
   */
  void addTo(Hash64 hash) {
    if (reason == AbortReason.TIMEOUT && hasTask()) {
      hash.add("task").add(task);
    }
    if (!who.isEmpty()) {
      hash.add("who").add(who);
    }
  }
}
