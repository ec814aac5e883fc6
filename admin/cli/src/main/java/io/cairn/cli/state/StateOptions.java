package io.cairn.cli.state;

import io.cairn.agent.code.JobClassPath;
import io.cairn.agent.upgrade.DeclaredState;
import io.cairn.cli.CliException;
import io.cairn.cli.flink.FlinkStateCode;
import io.cairn.cli.offline.CheckpointAddress;
import io.cairn.cli.output.OutputOptions;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.process.ExitCode;
import io.cairn.statereader.InspectException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that all state commands share. This picocli mixin opens a checkpoint's state. */
final class StateOptions {
  /** How often a command begins again because the running job has deleted its checkpoint. */
  private static final int MAX_ATTEMPTS = 20;

  @Mixin private CheckpointAddress address = new CheckpointAddress();

  @Option(
      names = "--jar",
      paramLabel = "JAR",
      description =
          "The job's jar, to decode what its own serializers wrote. The command then runs the"
              + " method open of the job's operators on this machine.")
  private @Nullable Path jar;

  @Option(
      names = "--library",
      paramLabel = "JAR",
      description = "A library of the job, or a directory of them; may be repeated.")
  private List<Path> libraries = new ArrayList<>();

  @Option(
      names = "--flink-home",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:FLINK_HOME}",
      description =
          "An installation of Flink, to decode the state of a Flink job (or set FLINK_HOME).")
  private @Nullable String flinkHome;

  /** The work that a command does on a checkpoint. It may be begun again on a newer one. */
  interface Work<T> {
    T with(OpenState state) throws IOException, InterruptedException;
  }

  /**
   * Runs work on the checkpoint that the user named. If the user asked for the newest checkpoint,
   * and the job deletes it meanwhile, the work begins again. Calls may be nested.
   */
  <T> T read(String typed, Workspace workspace, Work<T> work) throws InterruptedException {
    return open(
        typed,
        workspace,
        state -> {
          if (!FlinkStateCode.isFlinkJob(state.metadata().spec().entryClass())) {
            return work.with(state);
          }
          if (flinkHome == null || flinkHome.isBlank()) {
            workspace.warn(
                "the state of a Flink job is shown as bytes; give --flink-home to decode it");
            return work.with(state);
          }
          try (FlinkStateCode flink = new FlinkStateCode(Path.of(flinkHome), jar, libraries)) {
            state.decodeWith(flink.decoder());
            return work.with(state);
          }
        });
  }

  /** Works like {@link #read}, but leaves the state of a Flink job as it is stored. */
  <T> T open(String typed, Workspace workspace, Work<T> work) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      boolean mayRepeat = attempt < MAX_ATTEMPTS;
      Optional<T> result =
          address.open(
              typed,
              found -> {
                try (OpenState state = new OpenState(found, workspace, code(found))) {
                  return Optional.of(work.with(state));
                } catch (InspectException e) {
                  throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
                } catch (IOException e) {
                  if (mayRepeat && found.newest() && isDeleted(found)) {
                    return Optional.empty();
                  }
                  throw e;
                }
              });
      if (result.isPresent()) {
        return result.get();
      }
    }
  }

  private static boolean isDeleted(CheckpointAddress.Opened found) throws IOException {
    return StoreReader.isGone(found.store(), found.checkpoint().directory());
  }

  private @Nullable DeclaredState code(CheckpointAddress.Opened found) {
    if (jar == null) {
      return null;
    }
    if (!Files.isRegularFile(jar)) {
      throw new CliException(ExitCode.USAGE, "there is no jar " + jar);
    }
    if (FlinkStateCode.isFlinkJob(found.checkpoint().metadata().spec().entryClass())) {
      return null;
    }
    try {
      JobClassPath jars = new JobClassPath(jar, LibraryJars.expand(libraries));
      return load(jars, found.checkpoint().metadata().spec());
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  /** Loads the code of a job. The caller closes the result. */
  static DeclaredState load(JobClassPath jars, JobSpec job) {
    try {
      return new DeclaredState(jars, job.entryClass(), job.arguments());
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, jars.jar() + ": " + e.getMessage(), e);
    }
  }

  OutputOptions output() {
    return address.output();
  }

  Map<String, String> hadoop() {
    return address.hadoop();
  }

  /** Returns the value of an option {@code --limit}, which must be within bounds. */
  static int checkedLimit(int limit, int most) {
    if (limit < 1 || limit > most) {
      throw new CliException(
          ExitCode.USAGE,
          "--limit must be from 1 to %d, but is %d; 'cairn state export' writes everything"
              .formatted(most, limit));
    }
    return limit;
  }
}
