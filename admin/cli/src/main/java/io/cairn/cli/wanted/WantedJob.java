package io.cairn.cli.wanted;

import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.config.ConfigSection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a user wants the cluster to run under one name. It comes from a job file, or from the
 * arguments of {@code cairn job upgrade}.
 *
 * @param jar the job's jar; null if that of the running job stays
 * @param libraries the jars beside the job's own; absent if those of the running job stay
 * @param arguments the job's arguments, among them {@code parallelism} if the user has named one
 * @param namesParallelism whether the user has named the parallelism of the whole job
 * @param operators the parallelism of the operators for which the user has named one
 * @param settings the settings that the user has named
 * @param pool the pool that the user has named, or empty if the job stays in its pool
 */
public record WantedJob(
    String name,
    @Nullable Path jar,
    String entryClass,
    Optional<List<Path>> libraries,
    SortedMap<String, String> arguments,
    boolean namesParallelism,
    SortedMap<String, Integer> operators,
    SortedMap<String, Long> settings,
    String pool) {

  /** The argument through which a job learns the parallelism that a user has named. */
  public static final String PARALLELISM = "parallelism";

  /** The limit of tasks in a job. */
  private static final int MAX_PARALLELISM = 10_000;

  /**
   * Reads a job file, and fetches its jar.
   *
   * @throws io.cairn.process.config.ConfigException with the line of the first mistake
   */
  static WantedJob read(Path file) {
    JobFile read = JobFile.read(file);
    return read.fetch(null, warning -> {});
  }

  /** Reads the keys of a job file that describe the job, except for its jar. */
  static WantedJob read(ConfigSection top, Path file) {
    boolean flink = FlinkSource.isIn(top);
    String entryClass = flink ? FlinkSource.ENTRY_CLASS : top.text("class");
    String name = flink ? top.text("name") : top.text("name", JobSubmission.nameOf(entryClass));
    if (!OperatorNode.SYNTAX.matcher(name).matches()) {
      throw top.invalid(
          top.has("name") ? "name" : "class", "a job's name must match " + OperatorNode.SYNTAX);
    }
    SortedMap<String, String> arguments =
        new TreeMap<>(flink ? Map.of() : top.textMap("arguments"));
    if (top.has(PARALLELISM)) {
      if (arguments.containsKey(PARALLELISM)) {
        throw top.invalid(PARALLELISM, "is among the arguments too; name it only once");
      }
      arguments.put(PARALLELISM, Integer.toString(top.integer(PARALLELISM, 1, MAX_PARALLELISM)));
    }
    List<Path> libraries = libraries(top, file);
    SortedMap<String, Integer> operators = operators(top);
    SortedMap<String, Long> settings =
        top.sectionIfPresent("settings").map(WantedJob::settings).orElseGet(TreeMap::new);
    return new WantedJob(
        name,
        null,
        entryClass,
        Optional.of(libraries),
        arguments,
        arguments.containsKey(PARALLELISM),
        operators,
        settings,
        pool(top));
  }

  WantedJob withJar(Path file) {
    return new WantedJob(
        name, file, entryClass, libraries, arguments, namesParallelism, operators, settings, pool);
  }

  /** Returns the job with other code. Its own settings override the given ones. */
  WantedJob withCode(
      @Nullable Path file,
      Optional<List<Path>> jars,
      SortedMap<String, String> all,
      Map<String, Long> defaults) {
    SortedMap<String, Long> merged = new TreeMap<>(defaults);
    merged.putAll(settings);
    return new WantedJob(
        name, file, entryClass, jars, all, namesParallelism, operators, merged, pool);
  }

  /** Returns the same job as a member of a list; see {@link JobList}. */
  public WantedJob onList(int list) {
    SortedMap<String, Long> all = new TreeMap<>(settings);
    all.put(Setting.JOB_LIST.shown(), (long) list);
    return new WantedJob(
        name, jar, entryClass, libraries, arguments, namesParallelism, operators, all, pool);
  }

  private static String pool(ConfigSection top) {
    String pool = top.text("pool", "");
    try {
      return pool.isEmpty() ? "" : Pools.checked(pool);
    } catch (IllegalArgumentException e) {
      throw top.invalid("pool", String.valueOf(e.getMessage()));
    }
  }

  private static List<Path> libraries(ConfigSection top, Path file) {
    List<Path> named = new ArrayList<>();
    try {
      for (String path : top.has("libraries") ? top.texts("libraries") : List.<String>of()) {
        named.add(file.toAbsolutePath().resolveSibling(path).normalize());
      }
      return LibraryJars.expand(named);
    } catch (IOException | IllegalArgumentException e) {
      throw top.invalid("libraries", String.valueOf(e.getMessage()));
    }
  }

  private static SortedMap<String, Integer> operators(ConfigSection top) {
    SortedMap<String, Integer> operators = new TreeMap<>();
    Optional<ConfigSection> section = top.sectionIfPresent("operators");
    for (String id : top.textMap("operators").keySet()) {
      operators.put(id, section.orElseThrow().integer(id, 1, MAX_PARALLELISM));
    }
    return operators;
  }

  private static SortedMap<String, Long> settings(ConfigSection section) {
    SortedMap<String, Long> settings = new TreeMap<>();
    for (Setting setting : Setting.values()) {
      String key = setting.shown();
      if (setting != Setting.PAUSED && section.has(key)) {
        settings.put(key, section.number(key, setting.least(), setting.most()));
      }
    }
    return settings;
  }

  /**
   * Returns the arguments for a job that has run with the given ones. If the user has named no
   * parallelism, the job keeps the one among its old arguments.
   */
  SortedMap<String, String> argumentsAfter(Map<String, String> old) {
    SortedMap<String, String> all = new TreeMap<>(arguments);
    if (old.containsKey(PARALLELISM)) {
      all.putIfAbsent(PARALLELISM, old.get(PARALLELISM));
    }
    return all;
  }
}
