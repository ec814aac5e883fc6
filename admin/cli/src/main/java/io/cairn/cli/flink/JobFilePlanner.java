package io.cairn.cli.flink;

import io.cairn.cli.CliException;
import io.cairn.cli.wanted.FlinkPlanner;
import io.cairn.cli.wanted.FlinkSource;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Plans the Flink jobs of {@code cairn job apply} and {@code cairn job upgrade}. */
public final class JobFilePlanner implements FlinkPlanner {
  /** Matches the files that a script names, and whose content is part of the job. */
  private static final Pattern NAMED_FILE =
      Pattern.compile("(?i)\\b(?:EXECUTE\\s+PLAN|JAR)\\s+'(?:file:(?://)?)?([^':]+)'");

  private static final int FINGERPRINT_DIGITS = 24;

  @Override
  public String fingerprint(FlinkSource source, Path program) throws IOException {
    List<Path> files = new ArrayList<>(List.of(program));
    if (source.sql()) {
      String text = ScriptFile.read(program, null);
      // A script that compiles its plan writes that file itself.
      NAMED_FILE
          .matcher(text.replaceAll("(?i)COMPILE\\s+AND\\s+EXECUTE", ""))
          .results()
          .map(found -> Path.of(found.group(1)))
          .filter(Files::isRegularFile)
          .forEach(files::add);
    }
    try (FlinkJars jars = jars(source)) {
      files.addAll(jars.withoutCairn());
      jars.configurationFile().ifPresent(files::add);
      return hash(files, jars.scratch());
    }
  }

  private static String hash(List<Path> files, Path scratch) throws IOException {
    StringBuilder hashes = new StringBuilder();
    for (Path file : files) {
      hashes.append(LibraryJars.sha256(file));
    }
    Path all = Files.writeString(scratch.resolve("hashes"), hashes);
    return LibraryJars.sha256(all).substring(0, FINGERPRINT_DIGITS);
  }

  @Override
  public Planned plan(
      FlinkSource source,
      Path program,
      Map<String, String> settings,
      Map<String, Integer> former,
      Consumer<String> warnings)
      throws IOException {
    FlinkJars jars = jars(source).closedOnExit();
    RecordingBridge bridge = new RecordingBridge(jars, former, warnings);
    if (source.sql()) {
      jars.requirePlanner();
      var scripts = List.of(Map.entry(program.toString(), ScriptFile.read(program, null)));
      var unused = FlinkCode.call(jars, settings, "sql", bridge, scripts);
    } else {
      String main =
          source.mainClass().isEmpty() ? ProgramJar.mainClass(program) : source.mainClass();
      jars.addProgram(program);
      var unused = FlinkCode.call(jars, settings, "run", bridge, main, source.arguments());
    }
    String named = bridge.named().isEmpty() ? "" : hash(bridge.named(), jars.scratch());
    return new Planned(bridge.job().jar(), bridge.job().libraries(), bridge.policy(), named);
  }

  private static FlinkJars jars(FlinkSource source) {
    String home =
        source.home().isEmpty() ? System.getenv().getOrDefault("FLINK_HOME", "") : source.home();
    if (home.isBlank()) {
      throw new CliException(
          ExitCode.USAGE,
          "where is Flink? Set FLINK_HOME, or flink.home in the job file,"
              + " to an installation of Flink");
    }
    return FlinkJars.find(Path.of(home), source.libraries(), System.getProperty("cairn.home", ""));
  }
}
