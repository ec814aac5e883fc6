package io.cairn.cli.wanted;

import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.agent.code.JobClassPath;
import io.cairn.api.JobDefinitionException;
import io.cairn.cli.CliException;
import io.cairn.coordinator.admin.commands.JobCommands;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.Library;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The job that a job file describes, as a cluster would store it. Finding it needs no cluster.
 *
 * @param code the local file of each jar, by its path in a blob store
 */
public record DescribedJob(JobSpec spec, JobClassPath classPath, Map<String, Path> code) {
  /**
   * Reads a job file, and runs the job's definition in this process.
   *
   * @throws CliException if the file does not describe a job that a cluster would accept
   */
  public static DescribedJob read(Path file) {
    WantedJob wanted = WantedJob.read(file);
    Path jar = Objects.requireNonNull(wanted.jar());
    List<Path> libraries = wanted.libraries().orElse(List.of());
    try {
      JobSpec spec = JobCommands.specOf(submission(wanted, jar, libraries).toJson());
      Map<String, Path> byHash = new HashMap<>();
      for (Path library : libraries) {
        byHash.put(LibraryJars.sha256(library), library);
      }
      Map<String, Path> code = new TreeMap<>();
      code.put("jars/" + spec.jarSha256() + ".jar", jar);
      for (Library library : spec.libraries()) {
        code.put(library.path(), Objects.requireNonNull(byHash.get(library.sha256())));
      }
      return new DescribedJob(spec, new JobClassPath(jar, libraries), code);
    } catch (IOException | JobDefinitionException | ProblemException e) {
      throw new CliException(ExitCode.USAGE, file + ": " + e.getMessage(), e);
    }
  }

  private static JobRequest submission(WantedJob wanted, Path jar, List<Path> libraries)
      throws IOException {
    JobSubmission.requireReferences(jar, wanted.arguments());
    JobSubmission.refusePlainPasswords(wanted.arguments());
    JobSubmission job =
        new JobSubmission(
                jar,
                wanted.entryClass(),
                wanted.name(),
                wanted.arguments(),
                JobSubmission.Policy.DEFAULTS)
            .withLibraries(libraries);
    JobCode code =
        new JobCode(
            LibraryJars.sha256(jar),
            wanted.entryClass(),
            wanted.arguments(),
            LibraryJars.read(libraries).refs(),
            wanted.pool());
    GraphInfo graph =
        new WantedParallelism(wanted.operators(), OptionalInt.empty(), Map.of())
            .applyTo(job.graph());
    return new JobRequest(wanted.name(), code, graph, wanted.settings(), Restore.CONTINUE);
  }
}
