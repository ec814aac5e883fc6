package io.cairn.api.bare;

import io.cairn.api.Internal;
import java.util.Map;

/**
 * What the leading coordinator knows about a job's checkpoints and restarts.
 *
 * @param state the job's state, as the HTTP API names it
 * @param sinceMillis when the job got that state, in milliseconds since 1970
 * @param checkpointPath the directory of the newest completed checkpoint below the blob store's
 *     root, or an empty string
 * @param numbers the counts and sizes, under the names of Flink's metrics
 */
@Internal
public record BareStatistics(
    String state, long sinceMillis, String checkpointPath, Map<String, Long> numbers) {
  /** Copies the map. */
  public BareStatistics {
    numbers = Map.copyOf(numbers);
  }
}
