package io.cairn.cli.wanted;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a Flink program to get the code that a cluster runs. The package {@code io.cairn.cli.flink},
 * which depends on this one, provides it as a service.
 */
public interface FlinkPlanner {
  /**
   * A planned job. Its files exist until the process ends.
   *
   * @param policy the settings of Cairn that follow from those of Flink
   * @param named a hash of the jars that the program has named itself, or an empty string if there
   *     are none
   */
  record Planned(Path jar, List<Path> libraries, Map<String, Long> policy, String named) {}

  /**
   * Returns a hash of the files that are known before the job is planned, including Flink's own.
   */
  String fingerprint(FlinkSource source, Path program) throws IOException;

  /**
   * Plans the one job that a jar or a SQL file executes.
   *
   * @param settings all settings of Flink, apart from those in its configuration file
   * @param former the {@link FlinkSource#chainsOf chains} of the version that it replaces
   */
  Planned plan(
      FlinkSource source,
      Path program,
      Map<String, String> settings,
      Map<String, Integer> former,
      Consumer<String> warnings)
      throws IOException;
}
