package io.cairn.cli.flink;

import io.cairn.api.JobArguments;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A Flink job that has been planned but not submitted.
 *
 * @param jar the job's own jar, which contains the plan
 * @param libraries Flink, the program and its connectors
 * @param plan a file with a copy of the plan
 * @param periodic whether the program takes periodic checkpoints
 */
public record PlannedJob(
    Path jar, String entryClass, List<Path> libraries, Path plan, boolean periodic) {
  /**
   * Returns the arguments that make the entry class read this plan instead of the one in its jar.
   */
  public JobArguments planArguments() {
    return JobArguments.of(Map.of("flink-plan", plan.toString()));
  }
}
