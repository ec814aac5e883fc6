package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.AbortCause;

/** Words the cause of an abort for people. */
public final class AbortTexts {
  private AbortTexts() {}

  /** Returns the reason and its explanation. */
  public static String of(AbortCause cause) {
    return cause.reason() + (cause.detail().isEmpty() ? "" : ": " + cause.detail());
  }
}
