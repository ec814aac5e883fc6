package io.cairn.cli.flink;

import io.cairn.agent.Directories;
import io.cairn.api.bare.GuardedClasses;
import io.cairn.cli.CliException;
import io.cairn.cli.wanted.FlinkSource;
import io.cairn.cli.wanted.LibraryJars;
import io.cairn.process.ExitCode;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The class path of a Flink job: Cairn's module for Flink, Flink itself, the program, and the
 * user's libraries, in this order. If Flink and the program contain the same class, Flink's version
 * is used, unless the job asks for child-first class loading.
 *
 * <p>Some of the jars are temporary files, and {@link #close} deletes them. Once the program has
 * been added, any thread may use an instance.
 */
final class FlinkJars implements Closeable {
  /**
   * Matches the jars of Flink's SQL planner. The agents do not need these jars, because they run
   * only the code that the planner has generated.
   */
  private static final Pattern PLANNER =
      Pattern.compile("flink-table-planner(-loader|_[0-9.]+)(-[0-9][0-9.]*(-SNAPSHOT)?)?\\.jar");

  /**
   * Matches Cairn's jars in Flink's directory. Flink's own client needs the jars there, but a job
   * takes them from Cairn's installation.
   */
  private static final Pattern OF_CAIRN = Pattern.compile("cairn-(flink|job-api)-[0-9].*");

  /** Matches the jar that shows that Flink needs the module {@code cairn-flink-1.20}. */
  private static final Pattern FLINK_1_20 = Pattern.compile("flink-(dist|runtime)-1\\.20[.-].*");

  static final String ENTRY_CLASS = FlinkSource.ENTRY_CLASS;

  private static final String ENTRY_FILE = ENTRY_CLASS.replace('.', '/') + ".class";

  private final Path home;
  private final Path scratch;
  private final List<Path> framework = new ArrayList<>();
  private final List<Path> program = new ArrayList<>();
  private final List<Path> libraries = new ArrayList<>();

  private FlinkJars(Path home, Path scratch) {
    this.home = home;
    this.scratch = scratch;
  }

  /**
   * Finds the jars.
   *
   * @param home an installation of Flink, or a directory with Flink's jars
   * @param libraries the user's jars and directories of jars
   * @param cairnHome Cairn's installation or checkout, or an empty string
   * @throws CliException if something is missing
   */
  static FlinkJars find(Path home, List<Path> libraries, String cairnHome) {
    try {
      List<Path> flink = jarsOfFlink(home);
      List<Path> own = LibraryJars.expand(libraries);
      boolean old = flink.stream().anyMatch(jar -> FLINK_1_20.matcher(name(jar)).matches());
      Path module = moduleForFlink(cairnHome, old ? "-1.20" : "");
      FlinkJars jars = new FlinkJars(home, Files.createTempDirectory("cairn-flink-"));
      try {
        jars.framework.add(
            Files.isDirectory(module)
                ? Packing.directory(module, jars.scratch.resolve("cairn-flink.jar"))
                : module);
        jars.framework.addAll(flink);
        jars.libraries.addAll(own);
        jars.libraries.addAll(
            Packing.pluginsWith(Packing.FILE_SYSTEMS, home.resolve("plugins"), jars.scratch));
        return jars;
      } catch (IOException e) {
        jars.close();
        throw e;
      }
    } catch (IOException e) {
      throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  private static List<Path> jarsOfFlink(Path home) throws IOException {
    Path lib = home.resolve("lib");
    List<Path> jars = jarsIn(Files.isDirectory(lib) ? lib : home, Files.isDirectory(lib));
    if (jars.stream().noneMatch(jar -> name(jar).matches("flink-(dist|runtime)[-_.].*"))) {
      throw new IOException(
          home
              + " has neither lib/flink-dist-*.jar nor flink-runtime-*.jar; set --flink-home or"
              + " FLINK_HOME to an installation of Flink");
    }
    // Flink's scripts put flink-dist last too, so that another jar can replace a class of
    // flink-dist.
    return jars.stream()
        .filter(jar -> !OF_CAIRN.matcher(name(jar)).matches())
        .sorted(Comparator.comparing(jar -> name(jar).startsWith("flink-dist")))
        .toList();
  }

  /** Returns the jars of a directory, sorted by path. A missing directory has none. */
  static List<Path> jarsIn(Path directory, boolean alsoBelow) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(directory.toRealPath(), alsoBelow ? Integer.MAX_VALUE : 1)) {
      return all.filter(file -> name(file).endsWith(".jar") && Files.isRegularFile(file))
          .sorted()
          .toList();
    }
  }

  /** Returns the jar or the directory with the classes of the module {@code cairn-flink}. */
  private static Path moduleForFlink(String cairnHome, String variant) throws IOException {
    URL onClassPath = FlinkJars.class.getClassLoader().getResource(ENTRY_FILE);
    if (onClassPath != null) {
      return rootOf(onClassPath);
    }
    Path built = Path.of(cairnHome, "flink", "runner" + variant, "target", "classes");
    if (Files.exists(built.resolve(ENTRY_FILE))) {
      return built;
    }
    // The jar is not in lib, because that is the class path of coordinators and agents.
    Path installed = Path.of(cairnHome, "repository", "io", "cairn", "cairn-flink" + variant);
    return jarsIn(installed, true).stream()
        .findFirst()
        .orElseThrow(
            () -> new IOException("cairn-flink is not in " + installed + "; unpack Cairn again"));
  }

  private static Path rootOf(URL entryClass) throws IOException {
    try {
      if (entryClass.openConnection() instanceof JarURLConnection inJar) {
        return Path.of(inJar.getJarFileURL().toURI());
      }
      return Path.of(entryClass.toURI().resolve("../../.."));
    } catch (URISyntaxException e) {
      throw new IOException(e);
    }
  }

  /** Adds the jar of a program, and the jars inside it. */
  void addProgram(Path jar) throws IOException {
    program.addAll(ProgramJar.withNestedJars(jar, Files.createDirectory(scratch.resolve("lib"))));
  }

  /**
   * Checks that Flink can translate SQL.
   *
   * @throws CliException if it cannot
   */
  void requirePlanner() {
    if (forClient().stream().noneMatch(jar -> name(jar).startsWith("flink-table-planner"))) {
      throw new CliException(
          ExitCode.USAGE,
          home + " has no planner for SQL; add flink-table-planner-loader to Flink's jars");
    }
  }

  /** Returns the class path on which the program runs in this process. */
  List<Path> forClient() {
    return Stream.of(framework, program, libraries).flatMap(List::stream).toList();
  }

  /**
   * Returns the libraries of a job.
   *
   * @param added the jars that the program has named itself
   */
  List<Path> forAgents(List<Path> added) {
    return Stream.of(withoutPlanner(), program, added, libraries)
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private List<Path> withoutPlanner() {
    return framework.stream().filter(jar -> !PLANNER.matcher(name(jar)).matches()).toList();
  }

  /** Returns the plugin that has a class, as a library. */
  synchronized Optional<Path> pluginWith(String className) throws IOException {
    String entry = className.replace('.', '/') + ".class";
    return Packing.pluginsWith(entry, home.resolve("plugins"), scratch).stream().findFirst();
  }

  /** Returns the position in {@link #forClient} at which the user's jars begin. */
  int firstUserJar() {
    return framework.size();
  }

  /** Writes a job's own jar. It also says how many of the libraries are Flink's. */
  Path packJob(Map<String, byte[]> resources, Path jar) throws IOException {
    Map<String, byte[]> entries = new HashMap<>(resources);
    String count = Integer.toString(withoutPlanner().size());
    entries.put(GuardedClasses.FLINK_JARS, count.getBytes(StandardCharsets.UTF_8));
    return Packing.entries(entries, jar);
  }

  /** Returns the directory with Flink's {@code config.yaml}, if there is one. */
  Optional<Path> configuration() {
    String named = System.getenv().getOrDefault("FLINK_CONF_DIR", "");
    return named.isBlank()
        ? Optional.of(home.resolve("conf")).filter(dir -> configurationIn(dir).isPresent())
        : Optional.of(Path.of(named));
  }

  /** Returns the file with Flink's settings, if there is one. */
  Optional<Path> configurationFile() {
    return configuration().flatMap(FlinkJars::configurationIn);
  }

  /** Flink 1.20 prefers the file with its older name. */
  private static Optional<Path> configurationIn(Path directory) {
    return Stream.of("flink-conf.yaml", "config.yaml")
        .map(directory::resolve)
        .filter(Files::exists)
        .findFirst();
  }

  /** Returns the jars of Flink and of the user. */
  List<Path> withoutCairn() {
    return forClient().stream().skip(1).toList();
  }

  /** Keeps the temporary files until the process ends, and returns this object. */
  FlinkJars closedOnExit() {
    Runnable close =
        () -> {
          try {
            close();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(close, "delete-cairn-flink"));
    return this;
  }

  /** Returns a directory for files that are needed until this object is closed. */
  Path scratch() {
    return scratch;
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  @Override
  public void close() throws IOException {
    Directories.delete(scratch);
  }
}
