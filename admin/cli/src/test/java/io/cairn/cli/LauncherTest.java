package io.cairn.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.JavaOptions;
import io.cairn.process.launch.Launch;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script {@code bin/cairn} of an installation, with a Java that only says how it was called.
 */
class LauncherTest {
  private static final long GIB = 1L << 30;

  /** Prints its options, with those of its variables and files. As a server, it then waits. */
  private static final String JAVA =
      """
      #!/bin/sh
      printf '%s\\n' "$@" $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS "LANGUAGE=$LANGUAGE"
      for word; do case $word in @/dev/*) tr ' ' '\\n' <"${word#@}" ;; esac; done
      [ -z "$SERVES" ] || { echo ready; read -r _; }
      """;

  private static final List<String> VARIABLES =
      List.of("CAIRN_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  @TempDir Path home;

  @BeforeEach
  void install() throws Exception {
    Files.createDirectories(home.resolve("lib"));
    Files.createFile(home.resolve("lib/cairn-cli-1.jar"));
    Files.createDirectories(home.resolve("bin"));
    Files.copy(Path.of("../../bin/cairn"), home.resolve("bin/cairn"));
    Path java = home.resolve("java/bin/java");
    Files.createDirectories(java.getParent());
    Files.writeString(home.resolve("java/release"), "JAVA_VERSION=\"17.0.1\"\n");
    Files.writeString(java, JAVA);
    assertTrue(java.toFile().setExecutable(true));
  }

  private List<String> options(String process, Map<String, String> environment) throws Exception {
    return options(process, "--config", environment);
  }

  private List<String> options(String command, String word, Map<String, String> environment)
      throws Exception {
    return Launch.of("bash", "bin/cairn", command, word, "x.yaml")
        .in(home)
        .without("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
        .with(Map.of("JAVA_HOME", home.resolve("java").toString(), "CAIRN_JAVA_OPTS", ""))
        .with(environment)
        .run(Duration.ofMinutes(1))
        .requireSuccess()
        .lines()
        .toList();
  }

  private static boolean hasHeap(List<String> options) {
    return options.stream().anyMatch(option -> option.startsWith("-Xmx"));
  }

  @Test
  void aCoordinatorTakesAQuarterOfTheMemoryAndAtMostAGibibyte() throws Exception {
    var machine =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    boolean large = machine.getTotalMemorySize() > 4 * GIB;
    assertEquals(large, options("coordinator", Map.of()).contains("-Xmx1g"));
  }

  @Test
  void whatAPersonSaysOfTheHeapIsAllThatIsSaid() throws Exception {
    List<String> own = options("coordinator", Map.of("CAIRN_JAVA_OPTS", "-Xmx3g"));
    assertEquals(List.of("-Xmx3g"), own.stream().filter(o -> o.startsWith("-Xmx")).toList());
    for (String variable : List.of("CAIRN_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
      for (String output : List.of("-Xms2g", "-XX:MaxRAMPercentage=60", "-XX:MaxHeapSize=2g")) {
        List<String> options = options("coordinator", Map.of(variable, "-Da=b " + output));
        assertEquals(false, hasHeap(options), variable + " " + output + ": " + options);
      }
    }
  }

  @Test
  void theProcessesThatRunFlinkOpenThePackagesThatItNeeds() throws Exception {
    List<String> wanted =
        JavaOptions.OPEN_PACKAGES.stream()
            .map(name -> "--add-opens=java.base/" + name + "=ALL-UNNAMED")
            .toList();
    for (String process : List.of("agent", "flink")) {
      List<String> options = options(process, Map.of());
      assertEquals(wanted, options.stream().filter(o -> o.startsWith("--add-opens")).toList());
    }
    assertEquals(
        JavaOptions.EXPORTED_PACKAGES.stream()
            .map(name -> "--add-exports=" + name + "=ALL-UNNAMED")
            .toList(),
        options("agent", Map.of()).stream().filter(o -> o.startsWith("--add-exports")).toList());
  }

  @Test
  void anAgentsHeapIsLeftToJavaForItsJobsMayNeedIt() throws Exception {
    assertEquals(false, hasHeap(options("agent", Map.of())));
  }

  @Test
  void aCommandUsesTheSerialCollectorUnlessTheUserHasChosenOne() throws Exception {
    String serial = "-XX:+UseSerialGC";
    for (String variable : List.of("CAIRN_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
      for (String choice : List.of("-XX:+UseG1GC", "-Xmx1g -XX:+UseZGC", "@options")) {
        assertFalse(options("flink", "run", Map.of(variable, choice)).contains(serial), choice);
        assertFalse(options("state", "top", Map.of(variable, choice)).contains(serial), choice);
      }
      String others = "-XX:+UseCompressedOops -XX:+DisableExplicitGC";
      assertTrue(options("flink", "run", Map.of(variable, others)).contains(serial));
    }
  }

  /** Returns the options of a command that runs while an agent has the same variable. */
  private List<String> besideAServer(String variable, String shared, String own) throws Exception {
    ProcessBuilder agent = new ProcessBuilder("bash", "bin/cairn", "agent", "--config", "a.yaml");
    agent.environment().keySet().removeAll(VARIABLES);
    agent
        .environment()
        .putAll(Map.of("JAVA_HOME", home + "/java", "SERVES", "yes", variable, shared));
    Process server = agent.directory(home.toFile()).start();
    try {
      List<String> ofServer =
          server.inputReader(UTF_8).lines().takeWhile(line -> !line.equals("ready")).toList();
      assertTrue(ofServer.containsAll(List.of(shared.split(" ", -1))), ofServer.toString());
      return options("flink", "run", Map.of(variable, shared + "\n" + own));
    } finally {
      server.destroyForcibly().waitFor();
    }
  }

  @Test
  @Tag("slow")
  void aCommandLeavesAServerItsPortsFilesAndMemory() throws Exception {
    List<String> exclusive =
        List.of(
            "-Dcom.sun.management.jmxremote.port=9010",
            "-agentlib:jdwp=transport=dt_socket,server=y,address=5005",
            "-javaagent:exporter.jar=9404:rules.yaml",
            "-Xlog:gc*:file=gc.log",
            "-verbose:gc",
            "-XX:StartFlightRecording=filename=a.jfr",
            "-XX:HeapDumpPath=heap.hprof",
            "-Xms4g",
            "-XX:+AlwaysPreTouch");
    List<String> shared = List.of("-Xmx4g", "-Djavax.net.ssl.trustStore=t.p12", "-XX:+UseG1GC");
    String all = String.join(" ", exclusive) + " " + String.join(" ", shared);
    for (String variable : VARIABLES) {
      List<String> options = besideAServer(variable, all, "");

      assertEquals(List.of(), options.stream().filter(exclusive::contains).toList(), variable);
      assertTrue(options.containsAll(shared), options.toString());
      assertFalse(options.contains("-Xmx512m"), options.toString());
    }
  }

  @Test
  @Tag("slow")
  void aCommandKeepsWhatOnlyItWasGiven() throws Exception {
    String own = "-Xlog:gc:file=command.log";
    assertTrue(besideAServer("CAIRN_JAVA_OPTS", own + ".1", own).contains(own));
  }

  @Test
  @Tag("slow")
  void aServersFileOfOptionsIsSortedOutToo() throws Exception {
    Files.writeString(home.resolve("options"), "# -Dno=1\n-Xlog:gc:gc.log\n-Dkept=1 # -Dno=2\n");
    for (String option : List.of("@options", "-XX:VMOptionsFile=options")) {
      List<String> options = besideAServer("JDK_JAVA_OPTIONS", option, "");

      assertEquals(
          List.of("-Dkept=1"),
          options.stream()
              .filter(one -> one.matches("-D(no|kept).*|-Xlog:gc.*|.*options"))
              .toList());
    }
  }

  @Test
  void theCLibrarySpeaksEnglishToEveryProcess() throws Exception {
    assertTrue(options("agent", Map.of("LANGUAGE", "de")).contains("LANGUAGE=C"));
  }
}
