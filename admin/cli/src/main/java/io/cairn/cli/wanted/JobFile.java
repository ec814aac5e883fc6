package io.cairn.cli.wanted;

import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A job file that has been read, but whose jar has not been fetched yet.
 *
 * @param job the wanted job, without its jar
 */
public record JobFile(
    WantedJob job, JarSource source, JobFileOptions options, Optional<FlinkSource> flink) {
  /**
   * Reads a job file. Paths in it are relative to the file's directory.
   *
   * @throws ConfigException with the line of the first mistake
   */
  static JobFile read(Path file) {
    ConfigSection top = ConfigFile.read(file);
    WantedJob job = WantedJob.read(top, file);
    Optional<FlinkSource> flink =
        FlinkSource.isIn(top)
            ? Optional.of(FlinkSource.read(top, file, job.libraries().orElse(List.of())))
            : Optional.empty();
    JobFile read = new JobFile(job, JarSource.read(top, file), JobFileOptions.read(top), flink);
    top.rejectUnknownKeys();
    return read;
  }

  public String name() {
    return job.name();
  }

  /**
   * Fetches the jar, and returns the wanted job. If the file pins the jar that the job already has,
   * the cluster's copy serves when that jar cannot be fetched.
   *
   * @param old the newest job of the name, or null if there is none
   * @throws ConfigException if the jar is needed and cannot be fetched
   */
  public WantedJob fetch(@Nullable DeployedJob old, Consumer<String> warnings) {
    if (flink.isPresent()) {
      return flink.get().resolve(job, source.fetch(), old, warnings);
    }
    try {
      return job.withJar(source.fetch());
    } catch (ConfigException e) {
      if (old == null || !old.version().jarSha256().equals(source.sha256())) {
        throw e;
      }
      warnings.accept(e.getMessage() + "; the cluster's copy of the jar is used");
      return job;
    }
  }
}
