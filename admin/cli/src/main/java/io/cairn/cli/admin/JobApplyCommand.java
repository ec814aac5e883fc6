package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
      "The file has the keys name, jar, sha256, class, libraries, arguments, parallelism,"
          + " operators and settings. A parallelism or setting that it does not name stays as it"
          + " is. If one of several jobs fails, the others are still applied."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job apply -f job.yaml --dry-run",
      "  cairn job apply -f job.yaml",
      "  cairn job apply -f jobs/ --prune"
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
      description = "A job file in YAML, or a directory of such files. May be repeated.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--prune",
      arity = "0..1",
      fallbackValue = "1",
      paramLabel = "LIST",
      description =
          "Stop, with a savepoint, each job that was applied with --prune before and has no file"
              + " now. If a cluster has several lists of jobs, give each its own number (default"
              + " 1).")
  private @Nullable Integer list;

  @Option(
      names = "--await-agents",
      paramLabel = "N",
      description =
          "First wait, for up to --timeout, until the cluster is up and has N registered agents.")
  private int agents;

  @Override
  public Integer call() throws InterruptedException {
    if (list != null && list < 1) {
      throw new CliException(ExitCode.USAGE, "--prune should be 1 or more, but is " + list);
    }
    List<WantedJob> wanted = JobList.read(files);
    if (wanted.isEmpty() && list == null) {
      throw new CliException(ExitCode.USAGE, files.get(0) + " has no file named *.yaml or *.yml");
    }
    JobList jobs = new JobList(admin.client(), Duration.ofSeconds(options.timeoutSeconds()));
    List<String> failures = new ArrayList<>();
    try {
      if (agents > 0) {
        jobs.awaitAgents(agents);
      }
      if (list != null) { // Stopping comes first, because it frees slots.
        for (JobInfo job : jobs.takenOff(list, wanted)) {
          prune(jobs, job, failures);
        }
      }
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    }
    for (WantedJob job : wanted) {
      try {
        apply(list == null ? job : job.onList(list));
      } catch (CliException e) {
        if (wanted.size() == 1 && failures.isEmpty()) {
          throw e;
        }
        failures.add(job.name() + ": " + e.getMessage());
      }
    }
    if (!failures.isEmpty()) {
      throw new CliException(ExitCode.FAILED, String.join("; ", failures));
    }
    return ExitCode.OK;
  }

  private void apply(WantedJob wanted) throws InterruptedException {
    int unused =
        new JobApplication(admin, spec, options).run("name:" + wanted.name(), old -> wanted);
  }

  private void prune(JobList jobs, JobInfo job, List<String> failures) throws InterruptedException {
    String name = job.name();
    String line = name + (options.dryRun() ? ": would stop" : ": stop") + " with a savepoint";
    ObjectNode result = JsonNodeFactory.instance.objectNode().put("action", "stop");
    admin.show(
        spec, result.put("job", name).put("dryRun", options.dryRun()), shown -> List.of(line));
    try {
      if (!options.dryRun()) {
        jobs.stop(job, options.waits());
      }
    } catch (AdminException | CliException e) {
      failures.add(name + ": " + e.getMessage());
    }
  }
}
