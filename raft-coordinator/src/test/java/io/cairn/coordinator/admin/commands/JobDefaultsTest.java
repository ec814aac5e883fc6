package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.setting.Setting;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JobDefaultsTest {
  private static long restartsStuckTasks(int level, Setting... named) {
    return JobStarts.withDefaults(Samples.sourceOnly("job"), Set.of(named), level)
        .policy()
        .get(Setting.RESTART_STUCK_TASKS);
  }

  @Test
  void stuckTasksRestartUnlessTheClusterIsOlderOrTheUserHasChosen() {
    assertEquals(1, restartsStuckTasks(14));
    assertEquals(0, restartsStuckTasks(13));
    assertEquals(0, restartsStuckTasks(14, Setting.TOLERABLE_FAILURES));
    assertEquals(0, restartsStuckTasks(14, Setting.RESTART_STUCK_TASKS));
  }
}
