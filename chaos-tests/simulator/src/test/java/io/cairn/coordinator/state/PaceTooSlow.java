package io.cairn.coordinator.state;

import net.bytebuddy.asm.Advice;

/** A bug to plant: the interval does not leave room for the next checkpoint. */
public final class PaceTooSlow {
  private PaceTooSlow() {}

  /** After {@code Pace.chosen}. */
  @SuppressWarnings("UnusedVariable") // what is assigned is what the method returns
  @Advice.OnMethodExit
  public static void exit(@Advice.Return(readOnly = false) long every) {
    every *= 2;
  }
}
