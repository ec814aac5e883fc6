package io.cairn.agent.task.exchange;

import net.bytebuddy.asm.Advice;

/** A bug to plant: the cut is taken though the barrier of a channel has not come. */
public final class CutTooEarly {
  private CutTooEarly() {}

  /** After {@code BarrierAligner.barrier}. */
  @SuppressWarnings("UnusedVariable") // what is assigned is what the method returns
  @Advice.OnMethodExit
  public static void exit(@Advice.Return(readOnly = false) BarrierAligner.Decision decision) {
    if (decision == BarrierAligner.Decision.HOLD) {
      decision = BarrierAligner.Decision.TAKE;
    }
  }
}
