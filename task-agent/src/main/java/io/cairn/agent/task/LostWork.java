package io.cairn.agent.task;

import io.cairn.api.CheckFinding;

/**
 * Unfinished work in a checkpoint that a new version would not finish, in words for users.
 *
 * @param what the work, such as "50 open calls"
 * @param remedy how the user can avoid the loss
 */
public record LostWork(String what, String remedy) {
  /** Returns the finding for a loss to which the user has agreed. */
  public CheckFinding accepted() {
    return CheckFinding.dropsData("unfinished work is lost: " + what);
  }

  /** Returns the finding for a loss to which the user has not agreed. */
  public CheckFinding refused() {
    return new CheckFinding(CheckFinding.Kind.UNFINISHED, what, "");
  }

  /**
   * Returns the message that refuses the version. The option comes early, because long messages are
   * cut.
   */
  public String refusal(String consent) {
    return "unfinished work would be lost: %s; accept that with --drop-state %s, or %s"
        .formatted(what, consent, remedy);
  }
}
