package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of a {@link ClusterBridge} when a program's job is only planned. It keeps the job
 * instead of submitting it, and lets the program go on as if the job had finished. The module
 * {@code cairn-flink} calls the public methods by reflection, from any thread.
 */
public final class RecordingBridge {
  private static final String PLAN = "META-INF/cairn/flink.plan";

  private final FlinkJars jars;
  private final Map<String, Integer> former;
  private final Consumer<String> warnings;
  private @Nullable PlannedJob job;
  private Map<String, Long> policy = Map.of();
  private List<Path> named = List.of();

  RecordingBridge(FlinkJars jars, Map<String, Integer> former, Consumer<String> warnings) {
    this.former = former;
    this.warnings = warnings;
    this.jars = jars;
  }

  /** Returns the job that the program has executed. */
  synchronized PlannedJob job() {
    if (job == null) {
      throw new CliException(ExitCode.USAGE, "there is no job; add an INSERT statement");
    }
    return job;
  }

  /** Returns the settings of that job. */
  synchronized Map<String, Long> policy() {
    return policy;
  }

  /** Returns the further jars that the program has named itself, as with {@code USING JAR}. */
  synchronized List<Path> named() {
    return named;
  }

  /** Returns the chains of the version that the job replaces. */
  public Map<String, Integer> formerChains(String name, String savepoint) {
    return former;
  }

  /** Keeps a job. The parameters are those of {@link ClusterBridge#submit}. */
  public synchronized long submit(
      String name,
      Map<String, byte[]> resources,
      List<Path> added,
      Map<String, Long> policy,
      String savepoint,
      boolean collects)
      throws IOException {
    if (collects) {
      throw new CliException(
          ExitCode.USAGE,
          "a job that is applied or tested cannot return records, as collect() and a plain"
              + " SELECT do;"
              + " write them to a sink");
    }
    if (job != null) {
      throw new CliException(
          ExitCode.USAGE,
          "the program executes a second job; give each job a file of its own, or use a"
              + " statement set");
    }
    if (!savepoint.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "only 'cairn flink' can read the savepoint "
              + savepoint
              + "; write it with 'cairn flink export'");
    }
    this.policy = Map.copyOf(policy);
    this.named = added.stream().filter(jar -> !jars.forAgents(List.of()).contains(jar)).toList();
    Path directory = Files.createTempDirectory(jars.scratch(), "job-");
    job =
        new PlannedJob(
            jars.packJob(resources, directory.resolve("job.jar")),
            FlinkJars.ENTRY_CLASS,
            jars.forAgents(added),
            Files.write(directory.resolve("plan"), Objects.requireNonNull(resources.get(PLAN))),
            !Objects.equals(policy.get("intervalMillis"), 0L));
    return 1;
  }

  /** Returns the plugin that has a factory of metric reporters, as a library. */
  public Optional<Path> reporterPlugin(String factory) throws IOException {
    return jars.pluginWith(factory);
  }

  /** Says that the job has finished. */
  public String state(long id) {
    return "FINISHED";
  }

  /** Returns at once. */
  public void awaitFinished(long id) {}

  /** Does nothing, because the job does not run yet. */
  public void cancel(long id) {}

  /** Refuses to take a savepoint. */
  @SuppressWarnings("DoNotCallSuggester") // The only call is made by reflection.
  public String savepoint(long id, boolean stop) {
    throw new CliException(
        ExitCode.USAGE,
        "a program that is only planned cannot take savepoints; leave that call out");
  }

  /** Names the settings that have no effect. */
  public void ignored(List<String> settings) {
    if (!settings.isEmpty()) {
      warn("these settings of Flink have no effect on Cairn: " + String.join(", ", settings));
    }
  }

  /** Passes a note on as a warning. */
  public void note(String line) {
    warn(line);
  }

  /** Passes a warning on. */
  public void warn(String line) {
    warnings.accept(line);
  }

  /** Has no answer, because the job does not run yet. */
  public Optional<byte[]> request(long id, byte[] request) {
    return Optional.empty();
  }

  /** Refuses to return accumulators. */
  @SuppressWarnings("DoNotCallSuggester") // The only call is made by reflection.
  public Optional<byte[]> result(long id) {
    throw new CliException(
        ExitCode.USAGE,
        "a program that is only planned cannot read accumulators; leave that call out");
  }
}
