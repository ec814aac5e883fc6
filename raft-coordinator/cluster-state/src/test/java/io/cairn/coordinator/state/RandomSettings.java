package io.cairn.coordinator.state;

import io.cairn.coordinator.protocol.value.Coded;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.JobId;
import java.util.Random;
import java.util.TreeMap;

/** Policies and changes of them: mostly sensible, some out of range. */
final class RandomSettings {
  /** The last ones follow from others: seeds find the same as before there were any. */
  private static final int DRAWN = Setting.ALIGNMENT_TIMEOUT_MILLIS.code() - 1;

  private static final int MOST_AT_ONCE = 4;

  private RandomSettings() {}

  static JobSettings policy(Random random) {
    long interval = random.nextInt(8) == 0 ? 0 : 1_000;
    long pause = random.nextInt(3) == 0 ? 100 : 0;
    int retained = 1 + random.nextInt(3);
    boolean goal = pause > 0 && retained == 3;
    return new JobSettings(interval, 3_000, pause, retained, 3, 500)
        .with(Setting.MAX_CONCURRENT, 1 + random.nextInt(MOST_AT_ONCE))
        .with(Setting.TOLERABLE_FAILURES, random.nextInt(4) - 1)
        .with(Setting.JITTER_MILLIS, random.nextBoolean() ? 0 : 1 + random.nextInt(2_000))
        .with(Setting.RECOVERY_GOAL_MILLIS, goal ? 2_000 : 0)
        .with(Setting.OVERHEAD_PERCENT, goal ? 10 : 0);
  }

  static Event change(Random random, JobId job, String requestId) {
    TreeMap<Setting, Long> values = new TreeMap<>();
    int count = random.nextInt(10) == 0 ? 0 : 1 + random.nextInt(2);
    for (int i = 0; i < count; i++) {
      Setting setting = Coded.of(Setting.class, 1 + random.nextInt(DRAWN));
      values.put(setting, random.nextInt(12) == 0 ? wrong(random) : value(random, setting));
    }
    Long jitter = values.get(Setting.JITTER_MILLIS);
    if (jitter != null) {
      values.put(Setting.ALIGNMENT_TIMEOUT_MILLIS, jitter % 3 - 1);
      values.put(Setting.OVERHEAD_PERCENT, jitter % 2);
    }
    Long timeout = values.get(Setting.TIMEOUT_MILLIS);
    if (timeout != null) {
      values.put(Setting.RECOVERY_GOAL_MILLIS, timeout % 3 == 0 ? 0 : timeout);
    }
    if (random.nextInt(3) == 0) {
      values.put(Setting.PAUSED, random.nextInt(3) == 0 ? 1L : 0L);
    }
    String who = random.nextInt(20) == 0 ? "" : "person" + random.nextInt(3);
    return new JobEvent.SettingsChanged(requestId, job, who, random.nextInt(10_000), values);
  }

  private static long wrong(Random random) {
    long[] wrong = {-2, 101, Long.MAX_VALUE, Long.MIN_VALUE, 1L << 32};
    return wrong[random.nextInt(wrong.length)];
  }

  private static long value(Random random, Setting setting) {
    return switch (setting) {
      case INTERVAL_MILLIS -> random.nextInt(4) == 0 ? 0 : 500 + random.nextInt(1_000);
      case TIMEOUT_MILLIS -> 1_000 + random.nextInt(4_000);
      case MIN_PAUSE_MILLIS -> random.nextInt(2) * 100L;
      case RETAINED -> 1 + random.nextInt(3);
      case MAX_RESTARTS -> random.nextInt(5);
      case RESTART_DELAY_MILLIS -> random.nextInt(1_000);
      case MAX_CONCURRENT -> 1 + random.nextInt(MOST_AT_ONCE);
      case TOLERABLE_FAILURES -> random.nextInt(4) - 1;
      case JITTER_MILLIS -> random.nextInt(2) * 700L;
      case PAUSED -> random.nextInt(3) / 2;
      case RESTART_DOUBLINGS -> random.nextInt(21);
      default -> throw new IllegalArgumentException("it is not drawn");
    };
  }
}
