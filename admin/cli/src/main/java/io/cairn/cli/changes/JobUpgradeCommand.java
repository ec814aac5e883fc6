package io.cairn.cli.changes;

import io.cairn.api.PlainPasswords;
import io.cairn.cli.CliException;
import io.cairn.cli.client.AdminOptions;
import io.cairn.cli.wanted.ApplyOptions;
import io.cairn.cli.wanted.DeployedJob;
import io.cairn.cli.wanted.FlinkSource;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.cli.wanted.WantedJob;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code cairn job upgrade}, which applies a job with another jar. */
@Command(
    name = "upgrade",
    description = {
      "Replace the code of a job, and keep its state.",
      "",
      "This is 'job apply' without a file: the class, the libraries, the arguments, the"
          + " parallelism and the settings stay as they are, unless an option names others. The new"
          + " version is checked first. It is then on probation until input has passed through it."
          + " If it fails before that, the old version goes on, and the exit code is 1."
    },
    footer = {
      "",
      "Examples:",
      "  cairn job upgrade word-count target/word-count-2.jar --dry-run",
      "  cairn job upgrade word-count target/word-count-2.jar --set minimum=3"
    },
    mixinStandardHelpOptions = true)
public final class JobUpgradeCommand implements Callable<Integer> {
  @Mixin private AdminOptions admin = new AdminOptions();
  @Mixin private ApplyOptions options = new ApplyOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "JOB", description = "The job's name or id.")
  private String job = "";

  @Parameters(
      index = "1..*",
      paramLabel = "JAR",
      arity = "1..*",
      hideParamSyntax = true,
      description =
          "The jar of the new version, or the SQL file of a Flink job. If several"
              + " jars are given, those with sources, Javadoc or"
              + " tests are ignored.")
  private List<Path> jars = new ArrayList<>();

  @Option(names = "--class", paramLabel = "CLASS", description = "The job's new class.")
  private @Nullable String entryClass;

  @Option(
      names = "--library",
      paramLabel = "FILE_OR_DIRECTORY",
      description =
          "A library, or a directory of them. These replace all old ones. May be repeated.")
  private List<Path> libraries = new ArrayList<>();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "An argument to add or to change, or a setting of Flink; may be repeated.")
  private Map<String, String> arguments = new LinkedHashMap<>();

  @Option(
      names = "--flink-home",
      paramLabel = "DIRECTORY",
      description = "For a Flink job: an installation of Flink (or set FLINK_HOME).")
  private @Nullable String flinkHome;

  @Option(
      names = {"-n", "--allowNonRestoredState"},
      description = "For a Flink job: drop the state that no operator claims.")
  private boolean allowNonRestoredState;

  @Option(
      names = "--allow-plain-secrets",
      description = "Accept passwords that are written out. The cluster then stores them.")
  private boolean allowPlainSecrets;

  @Override
  public Integer call() throws InterruptedException {
    if (allowPlainSecrets) {
      arguments.put(PlainPasswords.ALLOW, "true");
    }
    return new JobApplication(admin, spec, options).run(job, this::wanted);
  }

  private WantedJob wanted(@Nullable DeployedJob old) {
    if (old == null) {
      throw new CliException(
          ExitCode.FAILED, "there is no job " + job + "; 'cairn job list' shows the jobs");
    }
    SortedMap<String, String> all = new TreeMap<>(old.version().arguments());
    all.putAll(arguments);
    try {
      if (old.version().entryClass().equals(FlinkSource.ENTRY_CLASS)) {
        return wantedOfFlink(old);
      }
      return new WantedJob(
          old.job().name(),
          TypedJars.chosen(jars),
          entryClass == null ? old.version().entryClass() : entryClass,
          libraries.isEmpty() ? Optional.empty() : Optional.of(LibraryJars.expand(libraries)),
          all,
          arguments.containsKey(WantedJob.PARALLELISM),
          new TreeMap<>(),
          new TreeMap<>(),
          "");
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private WantedJob wantedOfFlink(DeployedJob old) throws IOException {
    Map<String, String> settings = new TreeMap<>(arguments);
    SortedMap<String, String> own = new TreeMap<>();
    Optional.ofNullable(settings.remove(WantedJob.PARALLELISM))
        .ifPresent(value -> own.put(WantedJob.PARALLELISM, value));
    if (allowNonRestoredState) {
      settings.put(FlinkSource.DROPS_STATE, "true");
    }
    WantedJob base =
        new WantedJob(
            old.job().name(),
            null,
            FlinkSource.ENTRY_CLASS,
            Optional.empty(),
            own,
            !own.isEmpty(),
            new TreeMap<>(),
            new TreeMap<>(),
            "");
    Path program = TypedJars.chosen(jars);
    return FlinkSource.of(
            old, program, LibraryJars.expand(libraries), flinkHome == null ? "" : flinkHome)
        .with(entryClass, settings)
        .resolve(base, program, old, warning -> AdminOptions.warn(spec, List.of(warning)));
  }
}
