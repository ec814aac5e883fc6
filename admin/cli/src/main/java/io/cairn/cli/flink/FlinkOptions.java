package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where Flink and the job's libraries are, and that change its settings. */
public final class FlinkOptions {
  @Option(
      names = "--flink-home",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:FLINK_HOME}",
      description =
          "An installation of Flink 1.20 or 2.1 to 2.3, or a directory with Flink's jars (or set"
              + " FLINK_HOME).")
  private @Nullable String home;

  @Option(
      names = {"-C", "--classpath", "--library"},
      paramLabel = "FILE_OR_DIRECTORY",
      description =
          "A further jar, such as a connector, or a directory of such jars. May be repeated.")
  private List<String> libraries = new ArrayList<>();

  @Option(
      names = "-D",
      paramLabel = "KEY=VALUE",
      description = "A setting of Flink, which overrides its config.yaml. May be repeated.")
  private Map<String, String> settings = new LinkedHashMap<>();

  /** Returns a copy of the settings of the command line. */
  Map<String, String> settings() {
    return new LinkedHashMap<>(settings);
  }

  /** Finds the jars for this process's installation of Cairn. The caller closes the result. */
  FlinkJars jars() {
    return jars(System.getProperty("cairn.home", ""));
  }

  /**
   * Finds the jars. The caller closes the result.
   *
   * @throws CliException if Flink or a library is not found
   */
  FlinkJars jars(String cairnHome) {
    if (home == null || home.isBlank()) {
      throw new CliException(
          ExitCode.USAGE,
          "where is Flink? Give --flink-home DIRECTORY or set FLINK_HOME; Cairn uses the jars of"
              + " your installation of Flink 1.20 or 2.1 to 2.3");
    }
    // Flink's option -C takes a URL.
    List<Path> paths =
        libraries.stream().map(one -> Path.of(one.replaceFirst("^file:(//)?", ""))).toList();
    return FlinkJars.find(Path.of(home), paths, cairnHome);
  }
}
