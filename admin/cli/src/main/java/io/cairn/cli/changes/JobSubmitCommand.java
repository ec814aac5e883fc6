package io.cairn.cli.changes;

import io.cairn.admin.Restore;
import io.cairn.api.PlainPasswords;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.PoolName;
import io.cairn.cli.wanted.DroppedComponents;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn job submit}, which uploads a job's jar, starts the job, and reports
 * whether it runs.
 */
@Command(
    name = "submit",
    description = {
      "Submit a job: upload its jar and start it.",
      "",
      "If a job with the same name has ended, the new job continues from the state that"
          + " matches the output committed under that name. If that state is gone, the job is"
          + " refused. With --fresh, --older or --from-savepoint, the command only warns of output"
          + " that is repeated or lost. The parallelism comes from"
          + " the submitted code and arguments, not from an earlier 'job rescale'. The command"
          + " prints a note if the parallelism changes as a result.",
      "",
      "The command waits up to 10 s, or 30 s if the job has state or libraries, and reports"
          + " whether the job runs, waits for slots, or fails. The exit code is 1 if the job fails."
    },
    footer = {
      "",
      "Example:",
      "  cairn job submit ${sys:cairn.examples:-examples/target/cairn-examples-*.jar} \\",
      "    --class io.cairn.examples.wordcount.WordCount \\",
      "    --set input=file:///tmp/text --set output=file:///tmp/words"
    },
    mixinStandardHelpOptions = true)
public final class JobSubmitCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "JAR",
      arity = "1..*",
      hideParamSyntax = true,
      description =
          "The jar with the job's classes. If several jars are given, those with sources,"
              + " Javadoc or tests are ignored.")
  private List<Path> jars = new ArrayList<>();

  @Option(
      names = "--class",
      required = true,
      paramLabel = "CLASS",
      description = "The class that implements io.cairn.api.Job.")
  private String entryClass = "";

  @Option(
      names = "--library",
      paramLabel = "FILE_OR_DIRECTORY",
      description =
          "A jar that the job needs beside its own, or a directory of such jars. They follow the"
              + " job's jar on its class path, in this order. Only those that the cluster lacks are"
              + " uploaded. May be repeated.")
  private List<Path> libraries = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The job's name, unique among running jobs (default: derived from the class).")
  private @Nullable String name;

  @Option(
      names = "--parallelism",
      paramLabel = "N",
      description =
          "Sets the job's argument 'parallelism'. If the job does not read that argument,"
              + " sets the parallelism of each operator.")
  private @Nullable Integer parallelism;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "An argument of the job; may be repeated.")
  private Map<String, String> arguments = new LinkedHashMap<>();

  @Option(
      names = "--interval",
      paramLabel = "MILLIS",
      description = "The checkpoint interval (default: the cluster's).")
  private @Nullable Long intervalMillis;

  @Option(
      names = "--commit-goal",
      paramLabel = "MILLIS",
      description =
          "Commit 99 %% of the records within this time after reading them."
              + " The cluster then chooses the interval.")
  private @Nullable Long commitGoalMillis;

  @Option(
      names = "--pool",
      paramLabel = "POOL",
      converter = PoolName.class,
      description = "The pool of agents that runs the job (default: the default pool).")
  private String pool = "";

  @Option(
      names = "--standby-copies",
      paramLabel = "N",
      description =
          "With 1, another agent keeps a copy of each task's state, and takes the task over"
              + " without a download. With 0, none does.")
  private @Nullable Integer standbyCopies;

  @Option(
      names = "--from-savepoint",
      paramLabel = "SAVEPOINT",
      description = "Start from this savepoint: JOB/NAME, or the path that 'savepoint list' shows.")
  private @Nullable String savepoint;

  @Option(
      names = "--fresh",
      description = "Start without state, even if an earlier job had the same name.")
  private boolean fresh;

  @Option(
      names = "--older",
      description =
          "If the state that matches the name's committed output has been deleted, continue from"
              + " an older one, and repeat output.")
  private boolean older;

  @Option(
      names = "--drop-state",
      paramLabel = "OPERATOR[/STATE]",
      description =
          "Do not restore the states of OPERATOR. With /STATE, drop only that one state. May be"
              + " repeated.")
  private List<String> dropState = new ArrayList<>();

  @Mixin private DroppedComponents dropComponents = new DroppedComponents();

  @Option(
      names = "--no-wait",
      description = "Return once the job is submitted, without waiting for it to run.")
  private boolean noWait;

  @Option(
      names = "--allow-plain-secrets",
      description = "Accept passwords that are written out. The cluster then stores them.")
  private boolean allowPlainSecrets;

  @Override
  public Integer call() throws InterruptedException {
    if (allowPlainSecrets) {
      arguments.put(PlainPasswords.ALLOW, "true");
    }
    Map<String, String> all = new LinkedHashMap<>(arguments);
    if (parallelism != null) {
      all.put("parallelism", String.valueOf(parallelism));
    }
    if (fresh && (savepoint != null || !dropComponents.addedTo(dropState).isEmpty())) {
      throw new CliException(
          ExitCode.USAGE, "--fresh cannot be combined with --from-savepoint or --drop-state");
    }
    if (older && (fresh || savepoint != null)) {
      throw new CliException(
          ExitCode.USAGE, "--older cannot be combined with --fresh or --from-savepoint");
    }
    if (standbyCopies != null && (standbyCopies < 0 || standbyCopies > 1)) {
      throw new CliException(
          ExitCode.USAGE, "--standby-copies should be 0 or 1, but is " + standbyCopies);
    }
    JobSubmission submission =
        new JobSubmission(
            TypedJars.chosen(jars),
            entryClass,
            name != null ? name : JobSubmission.nameOf(entryClass),
            all,
            policy().inPool(pool),
            restore());
    return new JobLaunch(admin, spec).run(submission.withLibraries(libraryJars()), !noWait);
  }

  private JobSubmission.Policy policy() {
    JobSubmission.Policy policy =
        intervalMillis == null
            ? JobSubmission.Policy.DEFAULTS
            : JobSubmission.Policy.every(intervalMillis);
    if (commitGoalMillis != null) {
      policy = policy.with("commitGoalMillis", commitGoalMillis);
    }
    return standbyCopies == null ? policy : policy.withStandbyCopies(standbyCopies);
  }

  private List<Path> libraryJars() {
    try {
      return LibraryJars.expand(libraries);
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private Restore restore() {
    return fresh
        ? Restore.FRESH
        : new Restore(savepoint == null ? "" : savepoint, dropComponents.addedTo(dropState))
            .withOlder(older);
  }
}
