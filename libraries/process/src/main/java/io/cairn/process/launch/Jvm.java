package io.cairn.process.launch;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.process.JavaOptions;
import io.cairn.process.ParentWatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Builds the command line of a child JVM that uses the same Java installation as this one. If two
 * options conflict, the later one wins. This class is not thread-safe.
 */
public final class Jvm {
  /**
   * The system property that holds space-separated options for every child JVM. These options are
   * placed before the child's own options. The build sets this property in tests, to pass options
   * that save processor time. Cairn's own commands never set it.
   */
  public static final String TEST_OPTIONS = "cairn.test.jvm";

  /**
   * Options that turn off the optimizing JIT compiler and the G1 garbage collector. In a
   * short-lived process, both cost more time than they save.
   */
  private static final List<String> QUICK_START =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  /**
   * The system properties that this process passes on when it starts the processes of a cluster on
   * this machine.
   */
  private static final List<String> INHERITED =
      List.of("cairn.log.level", "cairn.log.others", "cairn.failpoints");

  /** Matches the choice of a garbage collector, and a file of options that may hold one. */
  private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use\\w+GC|@|VMOptionsFile");

  private final List<String> options = new ArrayList<>();
  private String classPath = System.getProperty("java.class.path");

  private Jvm() {}

  /** Returns a builder with no options except the {@link #TEST_OPTIONS}. */
  public static Jvm plain() {
    String ofTests = System.getProperty(TEST_OPTIONS, "").strip();
    return new Jvm().with(ofTests.isEmpty() ? List.of() : List.of(ofTests.split("\\s+", -1)));
  }

  /**
   * Returns a builder with the options that Cairn needs. If the child's main method calls {@link
   * ParentWatch#startIfEnabled}, the child ends when this process ends.
   */
  public static Jvm ofCairn() {
    return plain().with(JavaOptions.ofEveryProcess()).watchingParent();
  }

  /**
   * Works like {@link #ofCairn}, for one process of a cluster that runs entirely on this machine.
   * The child leaves no temporary files outside the scratch directory, even if it is killed.
   *
   * @param scratch the directory for temporary files, such as extracted native libraries
   */
  public static Jvm ofCluster(Path scratch) {
    Jvm jvm = ofCairn();
    jvm.with("-XX:+ExitOnOutOfMemoryError", "-Xshare:auto", "-XX:-UsePerfData");
    jvm.with("-Djava.io.tmpdir=" + scratch);
    for (String property : INHERITED) {
      String value = System.getProperty(property);
      if (value != null) {
        jvm.with("-D" + property + "=" + value);
      }
    }
    return jvm;
  }

  /** Returns options for a quick start and the given maximum heap size. */
  public static List<String> quickStart(int heapMebibytes) {
    List<String> quick = new ArrayList<>(QUICK_START);
    quick.add("-Xmx" + heapMebibytes + "m");
    return quick;
  }

  /** Returns the path of a tool of this Java installation, such as {@code keytool}. */
  public static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  /** Adds the options of {@link #quickStart}. */
  @CanIgnoreReturnValue
  public Jvm quick(int heapMebibytes) {
    return with(quickStart(heapMebibytes));
  }

  /** Enables {@link ParentWatch} in the child. */
  @CanIgnoreReturnValue
  public Jvm watchingParent() {
    return with("-D" + ParentWatch.PROPERTY + "=" + ParentWatch.STDIN);
  }

  /** Adds options. */
  @CanIgnoreReturnValue
  public Jvm with(String... more) {
    return with(List.of(more));
  }

  /** Adds options. */
  @CanIgnoreReturnValue
  public Jvm with(List<String> more) {
    options.addAll(more);
    return this;
  }

  /** Sets the class path. The default is the class path of this JVM. */
  @CanIgnoreReturnValue
  public Jvm classPath(String path) {
    classPath = path;
    return this;
  }

  /** Returns the complete command line. */
  public List<String> command(String main, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(tool("java")));
    command.addAll(options);
    if (environmentChoosesCollector()) {
      command.removeIf("-XX:+UseSerialGC"::equals); // Java refuses two collectors.
    }
    command.addAll(List.of("-cp", classPath, main));
    command.addAll(arguments);
    return command;
  }

  private static boolean environmentChoosesCollector() {
    return JavaOptions.VARIABLES.stream()
        .anyMatch(name -> COLLECTOR.matcher(System.getenv().getOrDefault(name, "")).find());
  }

  /** Returns a {@link Launch} that runs the main class with the given arguments. */
  public Launch launch(Class<?> main, String... arguments) {
    return Launch.of(command(main.getName(), List.of(arguments)));
  }
}
