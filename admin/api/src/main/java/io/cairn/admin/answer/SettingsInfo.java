package io.cairn.admin.answer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The answer of {@code GET /jobs/{job}/settings}.
 *
 * @param job the job's id
 * @param checkpointing ON, OFF or PAUSED
 * @param settings the settings in force, each a {@link Long} or a {@link Boolean}
 * @param submitted the settings with which the job was submitted
 * @param history the changes of this job's settings, newest first
 */
public record SettingsInfo(
    long job,
    String checkpointing,
    Map<String, Object> settings,
    Map<String, Object> submitted,
    List<Change> history) {

  /** Returns the settings in force that are numbers, which are all except {@code paused}. */
  public Map<String, Long> numbers() {
    Map<String, Long> numbers = new LinkedHashMap<>();
    settings.forEach(
        (name, value) -> {
          if (value instanceof Long number) {
            numbers.put(name, number);
          }
        });
    return numbers;
  }

  /**
   * A change of settings. {@code at} is its time in milliseconds since 1970, by the leader's clock.
   */
  public record Change(
      long id, long at, String who, String requestId, List<Difference> differences) {}

  /** The old and the new value of one setting. */
  public record Difference(String setting, Object from, Object to) {}
}
