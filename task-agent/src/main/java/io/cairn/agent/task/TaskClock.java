package io.cairn.agent.task;

import io.cairn.api.EventClock;

/** The time of the stream as the code of a keyed operator sees it. Of the task's thread. */
final class TaskClock implements EventClock {
  private long lateBefore = WatermarkValues.UNKNOWN;
  private long passed = WatermarkValues.UNKNOWN;
  private long inOther = WatermarkValues.UNKNOWN;

  /** A record or a timer of a key comes next. */
  void at(long keysTime, long tasksTime) {
    lateBefore = keysTime;
    passed = tasksTime;
  }

  void inOther(long millis) {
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
