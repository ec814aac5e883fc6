package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Flink program or SQL file that is planned once for each run of a test. In the program's
 * arguments and in the SQL, <code>${name}</code> stands for the run's argument of that name, such
 * as its output directory. Only one thread may use an instance.
 */
public final class ProgramTemplate implements Closeable {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([\\w.-]+)}");

  private final Source source;
  private final FlinkJars jars;
  private final FlinkCode code;
  private final Map<String, String> settings;
  private final Map<Map<String, String>, PlannedJob> planned = new HashMap<>();

  /**
   * The program as the user has named it.
   *
   * @param mainClass the program's class, or an empty string for a SQL file
   * @param texts the arguments of that class, or the text of the SQL file as the only element
   */
  public record Source(Path file, String mainClass, List<String> texts) {
    /**
     * Reads a SQL file or the manifest of a jar.
     *
     * @param mainClass the program's class, or an empty string for the one in the manifest
     */
    public static Source read(Path file, String mainClass, List<String> arguments)
        throws IOException {
      if (!file.toString().toLowerCase(Locale.ROOT).endsWith(".sql")) {
        return new Source(
            file, mainClass.isEmpty() ? ProgramJar.mainClass(file) : mainClass, arguments);
      }
      if (!mainClass.isEmpty() || !arguments.isEmpty()) {
        throw new CliException(
            ExitCode.USAGE, "a SQL file has no class and no arguments; give values with --set");
      }
      return new Source(file, "", List.of(ScriptFile.read(file, null)));
    }

    /** Returns whether the program has a placeholder for this argument. */
    public boolean uses(String argument) {
      return texts.stream().anyMatch(text -> text.contains("${" + argument + "}"));
    }

    boolean isSql() {
      return mainClass.isEmpty();
    }
  }

  private ProgramTemplate(Source source, FlinkJars jars, Map<String, String> settings)
      throws IOException {
    this.source = source;
    this.jars = jars;
    this.settings = settings;
    this.code = new FlinkCode(jars);
  }

  /** Finds Flink and loads the program. The caller closes the result. */
  public static ProgramTemplate open(Source source, FlinkOptions options) throws IOException {
    FlinkJars jars = options.jars();
    try {
      if (source.isSql()) {
        jars.requirePlanner();
      } else {
        jars.addProgram(source.file());
      }
      return new ProgramTemplate(source, jars, options.settings());
    } catch (IOException | RuntimeException e) {
      jars.close();
      throw e;
    }
  }

  /**
   * Returns the job for these arguments. As in a cluster, a restart of that job does not run the
   * program again.
   *
   * @throws CliException if the program fails, or its job is refused
   */
  public PlannedJob plan(Map<String, String> arguments) {
    return planned.computeIfAbsent(Map.copyOf(arguments), this::run);
  }

  private PlannedJob run(Map<String, String> arguments) {
    List<String> texts = source.texts().stream().map(text -> fill(text, arguments)).toList();
    RecordingBridge bridge =
        new RecordingBridge(jars, Map.of(), line -> {}); // It is planned many times.
    var unused =
        source.isSql()
            ? code.invoke(
                settings, "sql", bridge, List.of(Map.entry(source.file().toString(), texts.get(0))))
            : code.invoke(settings, "run", bridge, source.mainClass(), texts);
    return bridge.job();
  }

  /**
   * Replaces the placeholders of known arguments. Any other text that looks like a placeholder is
   * kept.
   */
  private static String fill(String text, Map<String, String> arguments) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(arguments.getOrDefault(found.group(1), found.group())));
  }

  @Override
  public void close() throws IOException {
    jars.close();
  }
}
