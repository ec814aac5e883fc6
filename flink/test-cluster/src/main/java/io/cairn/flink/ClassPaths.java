package io.cairn.flink;

import io.cairn.cli.demo.JobJar;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Divides the class path of the tests, which has everything, into the part for coordinators and
 * agents and the part for the libraries of a Flink job.
 */
public final class ClassPaths {
  /**
   * The jars that Flink's own jars need. Its distribution has them inside of {@code flink-dist}.
   */
  private static final Pattern NEEDED_BY_FLINK =
      Pattern.compile(
          "(kryo|chill-java|minlog|reflectasm|objenesis|javassist|snappy-java|lz4-java|jsr305|icu4j"
              + "|RoaringBitmap|snakeyaml-engine"
              + "|commons-(cli|codec|collections|compress|io|lang3|math3|text))-\\d.*");

  /** The jars of Flink that only plan a job, or only test one. */
  private static final Pattern NOT_FOR_AGENTS =
      Pattern.compile(
          "flink-(table-planner|table-api-scala|test-utils|examples|rpc-akka).*|.*-tests\\.jar");

  /** The planner for SQL, and the jars that it needs. */
  private static final Pattern PLANNER =
      Pattern.compile(
          "(flink-table-(planner|api-scala)_[\\d.]+|scala-(library|reflect))-[\\d.]+jar");

  private ClassPaths() {}

  /** Returns a class path without Flink, without Cairn's runner for it, and without the tests. */
  static String withoutFlink() {
    List<Path> ofJobs = new ArrayList<>(testClasses());
    ofJobs.add(placeOf(FlinkJob.class));
    return entries()
        .filter(entry -> !ofJobs.contains(entry) && !nameOf(entry).contains("flink"))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns the directories with the classes of the tests. */
  static List<Path> testClasses() {
    return entries().filter(entry -> nameOf(entry).equals("test-classes")).toList();
  }

  /** Fills a new directory with links to Flink's jars, for {@code --flink-home}, and returns it. */
  public static Path flinkHome(Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Path jar : entries().toList()) {
      if (isOfFlink(nameOf(jar)) || PLANNER.matcher(nameOf(jar)).matches()) {
        Files.createSymbolicLink(directory.resolve(nameOf(jar)), jar);
      }
    }
    return directory;
  }

  /** Returns the jars with which every job runs: Cairn's runner, and Flink without its planner. */
  static List<Path> framework(Path scratch) throws IOException {
    List<Path> jars = new ArrayList<>(List.of(jarOf(FlinkJob.class, scratch)));
    entries().filter(entry -> isOfFlink(nameOf(entry))).forEach(jars::add);
    return jars;
  }

  /**
   * Returns further libraries of a job.
   *
   * @param prefixes the beginnings of the names of jars on the class path
   * @param classes classes whose jar or directory is a library
   * @param scratch the directory in which a directory of classes becomes a jar
   */
  static List<Path> libraries(List<String> prefixes, List<Class<?>> classes, Path scratch)
      throws IOException {
    List<Path> jars = new ArrayList<>();
    for (Class<?> one : classes) {
      jars.add(jarOf(one, scratch));
    }
    jars.addAll(jars(prefixes.toArray(String[]::new)));
    return jars.stream().distinct().toList();
  }

  /** Returns the jars on the class path whose names begin like this. Each prefix must have one. */
  public static List<Path> jars(String... prefixes) {
    List<Path> jars = new ArrayList<>();
    for (String prefix : prefixes) {
      List<Path> found = entries().filter(entry -> nameOf(entry).startsWith(prefix)).toList();
      if (found.isEmpty()) {
        throw new IllegalArgumentException("no jar on the class path begins with " + prefix);
      }
      jars.addAll(found);
    }
    return jars;
  }

  private static boolean isOfFlink(String name) {
    return NEEDED_BY_FLINK.matcher(name).matches()
        || (name.startsWith("flink-") && !NOT_FOR_AGENTS.matcher(name).matches());
  }

  private static Path jarOf(Class<?> one, Path scratch) throws IOException {
    Path place = placeOf(one);
    return Files.isDirectory(place)
        ? JobJar.pack(scratch.resolve(one.getSimpleName() + ".jar"), List.of(place))
        : place;
  }

  /** Returns the jar or the directory from which a class was loaded. */
  private static Path placeOf(Class<?> one) {
    try {
      return Path.of(one.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot tell where " + one + " was loaded from", e);
    }
  }

  private static Stream<Path> entries() {
    return Pattern.compile(File.pathSeparator)
        .splitAsStream(System.getProperty("java.class.path"))
        .map(entry -> Path.of(entry).toAbsolutePath());
  }

  private static String nameOf(Path entry) {
    return String.valueOf(entry.getFileName());
  }
}
