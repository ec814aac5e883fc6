package io.cairn.coordinator.admin.views;

import io.cairn.coordinator.checkpoint.state.CheckpointSchedule;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.Setting;
import io.cairn.coordinator.checkpoint.state.SettingsChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The answer of {@code GET /jobs/{job}/settings}.
 *
 * @param job the job's id
 * @param checkpointing ON, OFF or PAUSED
 * @param settings the settings in force
 * @param submitted the settings with which the job was submitted
 * @param history the changes of this job's settings, newest first
 */
record SettingsJson(
    long job,
    String checkpointing,
    Map<String, Object> settings,
    Map<String, Object> submitted,
    List<ChangeJson> history) {

  /**
   * A change of settings. {@code at} is its time in milliseconds since 1970, by the leader's clock.
   */
  record ChangeJson(
      long id, long at, String who, String requestId, List<DifferenceJson> differences) {}

  record DifferenceJson(String setting, Object from, Object to) {}

  static SettingsJson of(ClusterState state, JobState job, int limit) {
    List<ChangeJson> history = new ArrayList<>();
    for (SettingsChange change : state.settings().changes().descendingValues()) {
      if (history.size() == limit) {
        break;
      }
      if (change.job().equals(job.id())) {
        history.add(view(change));
      }
    }
    return new SettingsJson(
        job.id().value(),
        job.schedule().mode().name(),
        values(job.schedule().settings()),
        values(CheckpointSchedule.of(job.spec().policy()).settings()),
        history);
  }

  private static ChangeJson view(SettingsChange change) {
    List<DifferenceJson> differences = new ArrayList<>();
    for (SettingsChange.Difference difference : change.differences()) {
      Setting setting = difference.setting();
      differences.add(
          new DifferenceJson(
              setting.shown(), value(setting, difference.from()), value(setting, difference.to())));
    }
    return new ChangeJson(
        change.number(), change.wallMillis(), change.who(), change.requestId(), differences);
  }

  private static Map<String, Object> values(SortedMap<Setting, Long> settings) {
    Map<String, Object> values = new LinkedHashMap<>();
    settings.forEach((setting, value) -> values.put(setting.shown(), value(setting, value)));
    return values;
  }

  private static Object value(Setting setting, long value) {
    return setting == Setting.PAUSED ? (Object) (value == 1) : (Object) value;
  }
}
