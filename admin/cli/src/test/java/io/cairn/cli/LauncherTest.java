package io.cairn.cli;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script {@code bin/cairn} of an installation, with a Java that only says how it was called.
 */
class LauncherTest {
  private static final long GIB = 1L << 30;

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
    Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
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
}
