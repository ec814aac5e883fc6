package io.cairn.agent.task.time;

import io.cairn.api.EventClock;

/**
 * Makes the current watermarks available to the code of a keyed operator. {@link
 * io.cairn.agent.task.KeyedTaskCode} updates them before it calls that code. Only the task's thread
 * may use this class.
 */
public final class TaskClock implements EventClock {
  private long lateBefore = WatermarkValues.UNKNOWN;
  private long passed = WatermarkValues.UNKNOWN;
  private long inOther = WatermarkValues.UNKNOWN;

  /**
   * Sets the current key's watermark and the whole task's watermark. It is called before each
   * record or timer is handled.
   */
  public void at(long keysTime, long tasksTime) {
    lateBefore = keysTime;
    passed = tasksTime;
  }

  public void inOther(long millis) {
    inOther = millis;
  }

  @Override
  public long lateBefore() {
    return lateBefore;
  }

  @Override
  public long passed() {
    return passed;
  }

  @Override
  public long passedInOther() {
    return inOther;
  }
}
