package io.cairn.admin.answer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The answer of {@code GET /jobs/{job}/settings}.
 *
 * @param job the job's id
 * @param checkpointing ON, OFF or PAUSED
 * @param settings the settings in force, each a {@link Long} or a {@link Boolean}
 * @param submitted the settings with which the job was submitted
 * @param history the changes of this job's settings, newest first
 * @param listOwner who has put the job on its list. It is empty if that is unknown, and absent
 *     below format level 14
 */
public record SettingsInfo(
    long job,
    String checkpointing,
    Map<String, Object> settings,
    Map<String, Object> submitted,
    List<Change> history,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String listOwner) {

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
