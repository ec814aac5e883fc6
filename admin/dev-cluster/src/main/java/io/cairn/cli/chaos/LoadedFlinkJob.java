package io.cairn.cli.chaos;

import io.cairn.agent.code.JobClassPath;
import io.cairn.api.Job;
import io.cairn.cli.flink.PlannedJob;
import io.cairn.cli.flink.ProgramTemplate;
import io.cairn.cli.wanted.JobSubmission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A Flink program that {@code cairn chaos} tests. Each run has a plan of its own, because the plan
 * contains the output directory. All runs in this process share one class loader.
 */
final class LoadedFlinkJob implements TestedJob {
  private final ProgramTemplate program;

  /** The loaded classes. They are null until the first plan has named the job's libraries. */
  private @Nullable LoadedJob loaded;

  LoadedFlinkJob(ProgramTemplate program) {
    this.program = program;
  }

  @Override
  public Job job() {
    return (job, arguments) -> {
      PlannedJob planned = program.plan(arguments.asMap());
      load(planned).job().define(job, planned.planArguments());
    };
  }

  private LoadedJob load(PlannedJob planned) {
    if (loaded == null) {
      try {
        URLClassLoader loader = new JobClassPath(planned.jar(), planned.libraries()).open();
        loaded = LoadedJob.in(loader, planned.jar(), planned.entryClass());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return loaded;
  }

  @Override
  public JobSubmission submission(
      String name, Map<String, String> arguments, JobSubmission.Policy policy) {
    PlannedJob planned = program.plan(arguments);
    JobSubmission.Policy fitting = planned.periodic() ? policy : policy.with("intervalMillis", 0);
    return new JobSubmission(planned.jar(), planned.entryClass(), name, arguments, fitting)
        .withLibraries(planned.libraries());
  }

  @Override
  public void close() throws IOException {
    try (program) {
      if (loaded != null) {
        loaded.close();
      }
    }
  }
}
