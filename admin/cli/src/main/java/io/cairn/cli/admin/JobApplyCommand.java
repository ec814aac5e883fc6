package io.cairn.cli.admin;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job apply}, which makes the cluster run what a job file says. */
@Command(
    name = "apply",
    description = {
      "Make the cluster run what a job file says.",
      "",
      "The command submits the job, changes its settings, rescales it, upgrades it, or does"
          + " nothing. New code is first checked on an agent, against the job's state and the"
          + " servers of its sources and sinks. If it fails before its first checkpoint, the old"
          + " version goes on, and the exit code is 1.",
      "",
      "The file has the keys name, jar, class, libraries, arguments, parallelism, operators and"
          + " settings. A parallelism or setting that it does not name stays as it is."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job apply -f job.yaml --dry-run",
      "  cairn job apply -f job.yaml"
    },
    mixinStandardHelpOptions = true)
final class JobApplyCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private ApplyOptions options = new ApplyOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE",
      description = "The job file, in YAML.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws InterruptedException {
    WantedJob wanted = WantedJob.read(file);
    return new JobApplication(admin, spec, options)
        .run(AdminOptions.job("name:" + wanted.name()), old -> wanted);
  }
}
