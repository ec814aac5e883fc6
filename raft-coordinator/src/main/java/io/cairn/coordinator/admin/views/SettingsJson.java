package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.SettingsInfo;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.setting.CheckpointSchedule;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Describes a job's settings and their changes for the HTTP API. */
final class SettingsJson {
  private SettingsJson() {}

  static SettingsInfo of(ClusterState state, JobState job, int limit) {
    List<SettingsInfo.Change> history = new ArrayList<>();
    for (SettingsChange change : state.settings().changes().descendingValues()) {
      if (history.size() == limit) {
        break;
      }
      if (change.job().equals(job.id())) {
        history.add(view(change));
      }
    }
    return new SettingsInfo(
        job.id().value(),
        job.schedule().mode().name(),
        values(job.schedule().settings()),
        values(CheckpointSchedule.of(job.spec().policy()).settings()),
        history,
        state.hasLevel(RuleLevel.LIST_OWNERS) ? job.listOwner() : null);
  }

  private static SettingsInfo.Change view(SettingsChange change) {
    List<SettingsInfo.Difference> differences = new ArrayList<>();
    for (SettingsChange.Difference difference : change.differences()) {
      Setting setting = difference.setting();
      differences.add(
          new SettingsInfo.Difference(
              setting.shown(), value(setting, difference.from()), value(setting, difference.to())));
    }
    return new SettingsInfo.Change(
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
