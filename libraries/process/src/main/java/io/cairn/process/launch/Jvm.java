package io.cairn.process.launch;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.process.JavaOptions;
import io.cairn.process.ParentWatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the command line of a JVM that runs on the same Java as this one. Where two options
 * contradict each other, the later one counts. One thread uses it.
 */
public final class Jvm {
  /**
   * System property: options, separated by blanks, that every JVM gets before its own. The build
   * sets it for tests, to save processor time; no shipped command does.
   */
  public static final String TEST_OPTIONS = "cairn.test.jvm";

  /** The optimising compiler and G1 cost a short-lived process more than they save. */
  private static final List<String> QUICK_START =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  /** System properties that the processes of a cluster take over from the one that starts them. */
  private static final List<String> INHERITED =
      List.of("cairn.log.level", "cairn.log.others", "cairn.failpoints");

  private final List<String> options = new ArrayList<>();
  private String classPath = System.getProperty("java.class.path");

  private Jvm() {}

  /** A JVM without any options, except for {@link #TEST_OPTIONS}. */
  public static Jvm plain() {
    String ofTests = System.getProperty(TEST_OPTIONS, "").strip();
    return new Jvm().with(ofTests.isEmpty() ? List.of() : List.of(ofTests.split("\\s+", -1)));
  }

  /**
   * A JVM with the options that Cairn needs. It ends with this process if its main method calls
   * {@link ParentWatch#startIfEnabled}.
   */
  public static Jvm ofCairn() {
    return plain().with(JavaOptions.ofEveryProcess()).watchingParent();
  }

  /**
   * As {@link #ofCairn}, for a member of a local cluster. It leaves no files outside the scratch
   * directory, even when it is killed.
   *
   * @param scratch for its temporary files, such as unpacked native libraries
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

  /** Options for a quick start and a heap of at most this size. */
  public static List<String> quickStart(int heapMebibytes) {
    List<String> quick = new ArrayList<>(QUICK_START);
    quick.add("-Xmx" + heapMebibytes + "m");
    return quick;
  }

  /** The path of a program of this Java, such as {@code keytool}. */
  public static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  /** Adds the options of {@link #quickStart}. */
  @CanIgnoreReturnValue
  public Jvm quick(int heapMebibytes) {
    return with(quickStart(heapMebibytes));
  }

  /** Switches {@link ParentWatch} on. */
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

  /** Replaces the class path, which is otherwise that of this JVM. */
  @CanIgnoreReturnValue
  public Jvm classPath(String path) {
    classPath = path;
    return this;
  }

  /** The whole command line. */
  public List<String> command(String main, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(tool("java")));
    command.addAll(options);
    command.addAll(List.of("-cp", classPath, main));
    command.addAll(arguments);
    return command;
  }

  /** The launch of a main class with these arguments. */
  public Launch launch(Class<?> main, String... arguments) {
    return Launch.of(command(main.getName(), List.of(arguments)));
  }
}
