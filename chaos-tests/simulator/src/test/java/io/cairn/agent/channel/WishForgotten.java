package io.cairn.agent.channel;

import net.bytebuddy.asm.Advice;

/** A bug to plant: who asks whether there is credit no longer wants more, if there is some. */
public final class WishForgotten {
  private WishForgotten() {}

  /** After {@code Credits.isReady}. */
  @SuppressWarnings("UnusedVariable") // what is assigned is the field
  @Advice.OnMethodExit
  public static void exit(
      @Advice.Return boolean ready,
      @Advice.FieldValue(value = "wanted", readOnly = false) boolean wanted) {
    wanted = !ready;
  }
}
