package io.cairn.cli.changes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.TypedPlace;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.ClusterWait;
import io.cairn.cli.wanted.ApplyOptions;
import io.cairn.cli.wanted.DeployedJob;
import io.cairn.cli.wanted.Deployments;
import io.cairn.cli.wanted.IgnoredJobFiles;
import io.cairn.cli.wanted.JobFile;
import io.cairn.cli.wanted.JobList;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.cli.wanted.WantedJob;
import io.cairn.process.ExitCode;
import io.cairn.process.config.ConfigException;
import io.cairn.process.text.VisibleText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
          + " operators, settings, options and dropFromJar, and for a Flink job sql and flink. A"
          + " parallelism or setting that it does"
          + " not name stays as it is. If one of several jobs fails, the others are still applied."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job apply -f job.yaml --dry-run",
      "  cairn job apply -f job.yaml",
      "  cairn job apply -f jobs/ --prune"
    },
    mixinStandardHelpOptions = true)
public final class JobApplyCommand implements Callable<Integer> {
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
          "Stop, with a savepoint, each job that you have applied with --prune before and that has"
              + " no file now. If you have several lists, give each its own number (default 1).")
  private @Nullable Integer list;

  @Option(
      names = "--await-agents",
      paramLabel = "N",
      description =
          "First wait, for up to --timeout, until the cluster is up and has N registered agents."
              + " Each job also waits for an agent of its pool.")
  private int agents;

  @Option(
      names = "--expect-agents",
      paramLabel = "N",
      defaultValue = "${env:CAIRN_EXPECT_AGENTS:-0}",
      description =
          "With --await-agents, wait up to a minute longer for N agents, and then go on without"
              + " them. Lost agents are not awaited (or set CAIRN_EXPECT_AGENTS).")
  private int expectedAgents;

  @Option(
      names = "--recover-from",
      paramLabel = "URI",
      description =
          "The blob store of a lost cluster, or a backup. Each job whose name this cluster does not"
              + " know continues from there, and is never started without state. This needs the"
              + " admin role.")
  private @Nullable String recoverFrom;

  /** Why jobs were not applied. */
  private final List<Failure> failures = new ArrayList<>();

  /** A failure, with the name of its job. The name is empty if the job's file cannot be read. */
  private record Failure(String job, RuntimeException cause) {
    String line() {
      return (job.isEmpty() ? "" : job + ": ") + cause.getMessage();
    }
  }

  private interface Step {
    void run() throws InterruptedException;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (list != null && list < 1) {
      throw new CliException(ExitCode.USAGE, "--prune should be 1 or more, but is " + list);
    }
    if (options.restore().fresh() && recoverFrom != null) {
      throw new CliException(ExitCode.USAGE, "--fresh cannot be combined with --recover-from");
    }
    URI oldStore = recoverFrom == null ? null : TypedPlace.uri(recoverFrom);
    if (list != null) {
      IgnoredJobFiles.refuse(files);
    }
    List<JobFile> wanted = JobList.read(files, mistake -> failures.add(new Failure("", mistake)));
    if (wanted.isEmpty() && failures.size() == 1) {
      throw failures.get(0).cause();
    }
    if (wanted.isEmpty() && failures.isEmpty() && list == null) {
      throw new CliException(ExitCode.USAGE, files.get(0) + " has no file named *.yaml or *.yml");
    }
    JobList jobs = new JobList(admin.client(), timeout(options));
    prepare(jobs, wanted);
    List<JobFile> going = new ArrayList<>();
    for (JobFile file : wanted) { // All jobs are restored first, so that they load side by side.
      if (oldStore == null || attempt(file.name(), () -> restore(jobs, file.name(), oldStore))) {
        going.add(file);
      }
    }
    while (!going.isEmpty()) {
      for (JobFile file :
          List.copyOf(agents > 0 ? jobs.awaitAgents(going, this::progress) : going)) {
        going.remove(file);
        boolean unused = attempt(file.name(), () -> applyAndAdopt(jobs, file));
      }
    }
    if (failures.size() == 1
        && wanted.size() == 1
        && failures.get(0).job().equals(wanted.get(0).name())) {
      throw failures.get(0).cause();
    }
    if (!failures.isEmpty()) {
      throw new CliException(
          ExitCode.FAILED, String.join("; ", failures.stream().map(Failure::line).toList()));
    }
    return ExitCode.OK;
  }

  /** Waits for the cluster, and stops the jobs that have left the list, which frees slots. */
  private void prepare(JobList jobs, List<JobFile> wanted) throws InterruptedException {
    try {
      if (agents > 0) {
        new ClusterWait(agents, expectedAgents, JobList.formatLevel(wanted))
            .run(admin.client(), timeout(options), this::progress);
      } else {
        admin.awaitLeader(spec);
      }
      if (list != null && !failures.isEmpty()) {
        warn("no job is stopped, because a file that cannot be read may describe it");
      } else if (list != null) {
        for (JobInfo job : jobs.takenOff(list, wanted, this::warn)) {
          boolean unused = attempt(job.name(), () -> prune(jobs, job));
        }
      }
    } catch (AdminException e) {
      throw AdminOptions.failed(e);
    }
  }

  /** Runs a step for one job, and returns whether it has succeeded. */
  private boolean attempt(String job, Step step) throws InterruptedException {
    try {
      step.run();
      return true;
    } catch (AdminException e) {
      failures.add(new Failure(job, AdminOptions.failed(e)));
    } catch (CliException | ConfigException e) {
      failures.add(new Failure(job, e));
    }
    return false;
  }

  private void restore(JobList jobs, String name, URI oldStore) throws InterruptedException {
    if (jobs.find(name) != null) {
      return;
    }
    ObjectNode result = result("restore", name);
    String line = name + ": would continue from " + recoverFrom;
    if (!options.dryRun()) {
      Accepted.Job answer = client().restoreByName(oldStore, name, "", false);
      AdminOptions.warn(spec, answer.warnings());
      JobInfo.Origin origin = Objects.requireNonNull(client().job(answer.jobId()).info().origin());
      result.put("jobId", answer.jobId());
      line =
          "%s: continues from checkpoint %d of job-%d in %s"
              .formatted(name, origin.checkpointId(), origin.jobId(), recoverFrom);
    }
    List<String> lines = List.of(line);
    admin.show(spec, result, shown -> lines);
  }

  /** A job changes its owner only after its file has been applied, because names may collide. */
  private void applyAndAdopt(JobList jobs, JobFile file) throws InterruptedException {
    String name = file.name();
    Optional<String> other = list == null ? Optional.empty() : jobs.otherOwner(name);
    other
        .filter(owner -> !owner.isEmpty())
        .ifPresent(
            owner ->
                warn(
                    "%s is on the list of %s; applying it moves it to yours"
                        .formatted(name, owner)));
    apply(jobs, file);
    if (list != null && !options.dryRun() && jobs.otherOwner(name).isPresent()) {
      jobs.adopt(name, list);
    }
  }

  private void apply(JobList jobs, JobFile file) throws InterruptedException {
    ApplyOptions own = optionsOf(file, false);
    if (recoverFrom != null) {
      JobInfo job = jobs.find(file.name());
      if (job == null) {
        return; // Only a dry run has not restored it.
      }
      if (!options.dryRun() && !job.hasEnded()) {
        JobRecovery.awaitCheckpoint(client(), job.id(), timeout(own), this::progress);
      }
    }
    if (!file.options().dropFromJar().isEmpty()) {
      applyDropping(jobs, file, own);
      return;
    }
    int unused =
        new JobApplication(admin, spec, own).run("name:" + file.name(), old -> fetch(file, old));
  }

  /** Applies a file that drops state if the job still has a certain jar. */
  private void applyDropping(JobList jobs, JobFile file, ApplyOptions own)
      throws InterruptedException {
    JobInfo job = jobs.find(file.name());
    DeployedJob old = null;
    if (job != null) { // An upgrade in progress may be the one that drops the state.
      ChangeWatch watch = new ChangeWatch(client(), own.timeoutSeconds(), this::progress);
      old = DeployedJob.read(client(), watch.settled(job.id()));
    }
    WantedJob wanted = fetch(file, old);
    boolean drops;
    try {
      drops =
          old != null
              && wanted.jar() != null
              && file.options().drops(old.version().jarSha256(), LibraryJars.sha256(wanted.jar()));
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    int unused =
        new JobApplication(admin, spec, optionsOf(file, drops))
            .run("name:" + file.name(), now -> wanted);
  }

  private WantedJob fetch(JobFile file, @Nullable DeployedJob old) {
    boolean anew =
        file.flink().isPresent() && old != null && old.hasEnded() && options.restore().fresh();
    WantedJob wanted = file.fetch(anew ? null : old, this::warn);
    return list == null ? wanted : wanted.onList(list);
  }

  private ApplyOptions optionsOf(JobFile file, boolean drops) {
    return file.options().words().isEmpty()
        ? options
        : file.options().over(spec.commandLine().getParseResult(), drops);
  }

  private void prune(JobList jobs, JobInfo job) throws InterruptedException {
    String line = job.name() + (options.dryRun() ? ": would stop" : ": stop") + " with a savepoint";
    admin.show(spec, result("stop", job.name()), shown -> List.of(line));
    if (!options.dryRun()) {
      jobs.stop(job, options.waits());
    }
  }

  private ObjectNode result(String action, String job) {
    ObjectNode result = JsonNodeFactory.instance.objectNode().put("action", action);
    return result.put("job", job).put("dryRun", options.dryRun());
  }

  private AdminClient client() {
    return admin.client().retryingFor(Deployments.PATIENCE);
  }

  private static Duration timeout(ApplyOptions options) {
    return Duration.ofSeconds(options.timeoutSeconds());
  }

  private void progress(String line) {
    CopyWatch.standardError(spec).accept(VisibleText.of(line));
  }

  private void warn(String warning) {
    AdminOptions.warn(spec, List.of(warning));
  }
}
