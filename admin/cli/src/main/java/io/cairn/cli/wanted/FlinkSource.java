package io.cairn.cli.wanted;

import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.config.ConfigSection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a job file says about a Flink job.
 *
 * <p>Two plans of one program differ in their bytes. So the job's arguments in the cluster record
 * what its plan was made from, and the program is run again only if that has changed. Which further
 * jars a program names shows only when it runs, so a program that has named any runs each time.
 *
 * @param sql whether the program is a file of SQL, and not a jar
 * @param mainClass the class of a jar, or an empty string for the one in its manifest
 * @param home Flink's installation, or an empty string for that in {@code FLINK_HOME}
 * @param savepoint the savepoint of Flink from which the job first starts, or an empty string
 */
public record FlinkSource(
    boolean sql,
    String mainClass,
    List<String> arguments,
    Map<String, String> settings,
    List<Path> libraries,
    String home,
    String savepoint) {
  /** The class with which every Flink job is submitted. */
  public static final String ENTRY_CLASS = "io.cairn.flink.FlinkJob";

  /** Flink's setting for what its option {@code -n} does. */
  public static final String DROPS_STATE = "execution.state-recovery.ignore-unclaimed-state";

  private static final String INPUTS = "flink.files";
  private static final String NAMED = "flink.named-jars";
  private static final String CLASS = "flink.class";
  private static final String LIBRARIES = "flink.libraries";
  private static final String ARGUMENT = "flink.argument.";
  private static final String SETTING = "flink.setting.";

  static boolean isIn(ConfigSection top) {
    return top.has("sql") || top.has("flink");
  }

  static FlinkSource read(ConfigSection top, Path file, List<Path> libraries) {
    boolean sql = top.has("sql");
    if (top.has("arguments") || (sql && top.has("class"))) {
      throw top.has("arguments")
          ? top.invalid("arguments", "a Flink program takes a list; put it under flink.arguments")
          : top.invalid("class", "a SQL file has no class");
    }
    String mainClass = top.text("class", "");
    ConfigSection flink = top.sectionIfPresent("flink").orElse(null);
    if (flink == null) {
      return new FlinkSource(sql, mainClass, List.of(), Map.of(), libraries, "", "");
    }
    if (sql && flink.has("arguments")) {
      throw flink.invalid("arguments", "a SQL file takes no arguments");
    }
    Map<String, String> settings = new TreeMap<>(flink.textMap("settings"));
    if (settings.containsKey("cairn.pool")) {
      throw flink.invalid(
          "settings", "name the pool with the top-level key 'pool' instead of cairn.pool");
    }
    if (flink.bool("allowNonRestoredState", false)) {
      settings.put(DROPS_STATE, "true");
    }
    return new FlinkSource(
        sql,
        mainClass,
        flink.has("arguments") ? flink.texts("arguments") : List.of(),
        settings,
        libraries,
        flink.has("home")
            ? file.toAbsolutePath().resolveSibling(flink.path("home")).toString()
            : "",
        flink.text("savepoint", ""));
  }

  /**
   * Returns what a job was applied with, for a new version of its program.
   *
   * @throws CliException if the cluster does not know that
   */
  public static FlinkSource of(DeployedJob old, Path program, List<Path> libraries, String home) {
    SortedMap<String, String> stored = old.version().arguments();
    if (!stored.containsKey(INPUTS)) {
      throw new CliException(
          ExitCode.USAGE,
          old.job().name()
              + " was started by 'cairn flink', which stores neither its arguments nor its"
              + " settings; describe it in a job file, and run 'cairn job apply'");
    }
    if (libraries.isEmpty() && stored.containsKey(LIBRARIES)) {
      throw new CliException(
          ExitCode.USAGE,
          "a Flink job is planned on this machine, so give its libraries with --library: "
              + stored.get(LIBRARIES));
    }
    List<String> arguments = new ArrayList<>();
    while (stored.containsKey(ARGUMENT + (arguments.size() + 1))) {
      arguments.add(stored.get(ARGUMENT + (arguments.size() + 1)));
    }
    Map<String, String> settings = new TreeMap<>();
    stored
        .subMap(SETTING, SETTING + Character.MAX_VALUE)
        .forEach((key, value) -> settings.put(key.substring(SETTING.length()), value));
    // These consents were given for an earlier upgrade.
    settings
        .keySet()
        .removeAll(
            List.of(DROPS_STATE, "cairn.allow-changed-state", "cairn.allow-lost-transactions"));
    boolean sql = program.toString().toLowerCase(Locale.ROOT).endsWith(".sql");
    return new FlinkSource(
        sql, stored.getOrDefault(CLASS, ""), arguments, settings, libraries, home, "");
  }

  /** Returns a copy with another class, unless that is null, and with further settings. */
  public FlinkSource with(@Nullable String otherClass, Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(settings);
    all.putAll(more);
    return new FlinkSource(
        sql,
        otherClass == null ? mainClass : otherClass,
        arguments,
        all,
        libraries,
        home,
        savepoint);
  }

  /**
   * Returns the maximum parallelism of each chain of a Flink job. The entry of its first operator,
   * the control task, has the job's number of key groups.
   */
  public static Map<String, Integer> chainsOf(JobInfo job, int keyGroups) {
    Map<String, Integer> chains = new TreeMap<>();
    for (GraphInfo.Operator operator : job.operators()) {
      chains.put(
          operator.id(), operator.maxParallelism() == 0 ? keyGroups : operator.maxParallelism());
    }
    return chains;
  }

  /**
   * Returns the job that the cluster should run, and plans it unless the old one was planned from
   * the same files and options.
   *
   * @param job the name, the parallelism and the settings of the job
   * @param old the job whose state it takes over, or null if there is none
   */
  public WantedJob resolve(
      WantedJob job, Path program, @Nullable DeployedJob old, Consumer<String> warnings) {
    FlinkPlanner planner =
        ServiceLoader.load(FlinkPlanner.class, FlinkPlanner.class.getClassLoader())
            .findFirst()
            .orElseThrow();
    try {
      SortedMap<String, String> recorded = recorded(planner.fingerprint(this, program));
      SortedMap<String, String> before =
          new TreeMap<>(old == null ? Map.of() : old.version().arguments());
      String parallelism = before.remove(WantedJob.PARALLELISM);
      String named = Objects.requireNonNullElse(before.remove(NAMED), "");
      // The files of a job that has ended may have been deleted.
      boolean same =
          recorded.equals(before) && old != null && (!old.hasEnded() || old.inputEnded());
      recorded.putAll(job.arguments());
      if (same && named.isEmpty()) {
        return job.withCode(null, Optional.empty(), recorded, Map.of());
      }
      Map<String, String> all = new TreeMap<>(settings);
      Optional.ofNullable(job.arguments().getOrDefault(WantedJob.PARALLELISM, parallelism))
          .ifPresent(value -> all.put("parallelism.default", value));
      if (!savepoint.isEmpty()
          && (old == null || (old.job().lastCompleted() == 0 && old.job().origin() == null))) {
        all.put("execution.state-recovery.path", savepoint);
      }
      Map<String, Integer> former = old == null ? Map.of() : chainsOf(old.job(), old.keyGroups());
      FlinkPlanner.Planned planned = planner.plan(this, program, all, former, warnings);
      if (!planned.named().isEmpty()) {
        recorded.put(NAMED, planned.named());
      }
      if (same && planned.named().equals(named)) {
        return job.withCode(null, Optional.empty(), recorded, Map.of());
      }
      return job.withCode(
          planned.jar(), Optional.of(planned.libraries()), recorded, planned.policy());
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private SortedMap<String, String> recorded(String fingerprint) {
    SortedMap<String, String> all = new TreeMap<>(Map.of(INPUTS, fingerprint));
    if (!mainClass.isEmpty()) {
      all.put(CLASS, mainClass);
    }
    if (!libraries.isEmpty()) {
      all.put(
          LIBRARIES,
          libraries.stream()
              .map(jar -> String.valueOf(jar.getFileName()))
              .collect(Collectors.joining(", ")));
    }
    for (int i = 0; i < arguments.size(); i++) {
      all.put(ARGUMENT + (i + 1), arguments.get(i));
    }
    settings.forEach((key, value) -> all.put(SETTING + key, value));
    return all;
  }
}
