package io.cairn.cli.flink;

import io.cairn.admin.Restore;
import io.cairn.api.PlainPasswords;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.client.PoolName;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.process.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that submits Flink jobs. */
final class JobOptions {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private FlinkOptions flink = new FlinkOptions();

  @Option(
      names = {"-p", "--parallelism"},
      paramLabel = "N",
      description = "The parallelism of the operators that set none.")
  private @Nullable Integer parallelism;

  @Option(
      names = {"-s", "--fromSavepoint"},
      paramLabel = "SAVEPOINT",
      description =
          "Start from the directory of a savepoint or retained checkpoint of Flink, or from the"
              + " savepoint JOB/NAME of Cairn.")
  private @Nullable String savepoint;

  @Option(
      names = {"-n", "--allowNonRestoredState"},
      description = "Drop the state that no operator claims.")
  private boolean allowNonRestoredState;

  @Option(
      names = {"-cm", "--claimMode", "-rm", "--restoreMode"},
      hidden = true,
      description = "Is reported as ignored: Cairn copies a savepoint, and never deletes it.")
  private @Nullable String claimMode;

  @Option(
      names = "--continue",
      description = "Start from the newest checkpoint of the ended job with the same name.")
  private boolean continuing;

  @Option(
      names = "--older",
      description =
          "Like --continue, but if the state that matches the name's committed output has been"
              + " deleted, continue from an older one, and repeat output.")
  private boolean older;

  @Option(
      names = "--fresh",
      description = "Start without state, even with --continue. This is the default.")
  private boolean fresh;

  @Option(
      names = "--drop-state",
      paramLabel = "OPERATOR",
      description =
          "Do not restore this operator chain from a checkpoint or savepoint of Cairn. May be"
              + " repeated.")
  private List<String> dropState = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "The job's name, unique among running jobs (default: derived from Flink's).")
  private @Nullable String name;

  @Option(
      names = "--pool",
      paramLabel = "POOL",
      converter = PoolName.class,
      description = "The pool of agents that runs the job (default: the default pool).")
  private String pool = "";

  @Option(
      names = "--standby-copies",
      paramLabel = "N",
      description = "With 1, another agent keeps a copy of each task's state. With 0, none does.")
  private @Nullable Integer standbyCopies;

  @Option(
      names = "--allow-plain-secrets",
      description = "Accept passwords that are written out. The cluster then stores them.")
  private boolean allowPlainSecrets;

  AdminOptions admin() {
    return admin;
  }

  FlinkOptions flink() {
    return flink;
  }

  /** Returns whether a job starts from the state of the last job with its name. */
  boolean continues() {
    return (continuing && !fresh) || older;
  }

  Optional<String> name() {
    return Optional.ofNullable(name);
  }

  /** Returns the settings of the job that the command line names. */
  JobSubmission.Policy policy() {
    JobSubmission.Policy policy =
        JobSubmission.Policy.DEFAULTS.inPool(
            pool.isEmpty() ? flink.settings().getOrDefault("cairn.pool", "") : pool);
    return standbyCopies == null ? policy : policy.withStandbyCopies(standbyCopies);
  }

  /**
   * Checks the options, so that a mistake is reported before the program runs.
   *
   * @throws CliException if an option is wrong, or the cluster's address is missing
   */
  void check() {
    if (parallelism != null && parallelism < 1) {
      throw new CliException(ExitCode.USAGE, "-p should be 1 or more, but is " + parallelism);
    }
    if (standbyCopies != null && (standbyCopies < 0 || standbyCopies > 1)) {
      throw new CliException(
          ExitCode.USAGE, "--standby-copies should be 0 or 1, but is " + standbyCopies);
    }
    if (continuing && savepoint != null) {
      throw new CliException(ExitCode.USAGE, "give either --continue or -s, not both");
    }
    if ((older && fresh) || (savepoint != null && (older || fresh))) {
      throw new CliException(ExitCode.USAGE, "give only one of -s, --older and --fresh");
    }
    try {
      var unusedPolicy = policy();
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, "cairn.pool: " + e.getMessage(), e);
    }
    var unused = admin.client();
  }

  /** Returns the settings of Flink that the command line gives, with -D or with a flag. */
  Map<String, String> settings() {
    Map<String, String> settings = flink.settings();
    if (parallelism != null) {
      settings.put("parallelism.default", parallelism.toString());
    }
    if (savepoint != null) {
      settings.put("execution.state-recovery.path", savepoint);
    }
    if (allowNonRestoredState) {
      settings.put("execution.state-recovery.ignore-unclaimed-state", "true");
    }
    if (claimMode != null) {
      settings.put("execution.state-recovery.claim-mode", claimMode);
    }
    if (allowPlainSecrets) {
      settings.put(PlainPasswords.ALLOW, "true");
    }
    return settings;
  }

  /**
   * Returns which checkpoint or savepoint of Cairn a job starts from. As on Flink, a job starts
   * without state by default.
   *
   * @param savepointOfCairn the job's savepoint, or an empty string
   */
  Restore restore(String savepointOfCairn) {
    if (continues() || !savepointOfCairn.isEmpty()) {
      return new Restore(savepointOfCairn, dropState).withOlder(older);
    }
    if (!dropState.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          "--drop-state needs --continue or a savepoint of Cairn; for one of Flink, give -n");
    }
    return Restore.FRESH;
  }
}
