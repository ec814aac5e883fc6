package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The units in deploy/systemd; .ci/debian runs their commands as their user. */
class SystemdFilesTest {
  private static final Path FILES = Path.of("../../deploy/systemd");
  private static final List<String> UNITS =
      List.of("cairn-coordinator.service", "cairn-agent.service");

  @TempDir private Path scratch;

  @Test
  void systemdAcceptsTheUnitsAndFindsThemHard() throws Exception {
    Tool analyze = Tool.named("systemd-analyze");
    String here = Path.of("../..").toRealPath().toString();
    for (String unit : UNITS) {
      String text = Files.readString(FILES.resolve(unit), UTF_8);
      assertTrue(text.contains("=/opt/cairn/bin/cairn "), unit);
      Path file = scratch.resolve(unit);
      Files.writeString(
          file, text.replaceAll("(?m)^(Exec\\w+=[-+]*)/opt/cairn", "$1" + here), UTF_8);
      assertEquals("", analyze.run(scratch, "verify", file.toString()), unit);
      // From 0 to 10, here in tenths; a service without any of it has 9.6.
      analyze.run(scratch, "security", "--offline=yes", "--threshold=20", file.toString());
    }
  }

  @Test
  void whatAnotherStartDoesNotCureIsNotStartedAgain() throws IOException {
    String codes =
        Stream.of(
                ExitCode.USAGE,
                ExitCode.FENCED,
                ExitCode.DISK_FAILED,
                ExitCode.DATA_DAMAGED,
                ExitCode.REMOVED)
            .map(String::valueOf)
            .reduce((one, other) -> one + " " + other)
            .orElseThrow();
    for (String unit : UNITS) {
      List<String> lines = Files.readAllLines(FILES.resolve(unit), UTF_8);
      assertTrue(lines.contains("RestartPreventExitStatus=" + codes), unit);
    }
  }

  @Test
  void eachUnitHasAUserOfItsOwnAndWaitsForRemoteFileSystems() throws IOException {
    String created = Files.readString(FILES.resolve("sysusers.d/cairn.conf"), UTF_8);
    List<String> users = List.of("cairn-coordinator", "cairn");
    for (int i = 0; i < UNITS.size(); i++) {
      String text = Files.readString(FILES.resolve(UNITS.get(i)), UTF_8);
      assertTrue(text.contains("\nUser=" + users.get(i) + "\n"), UNITS.get(i));
      assertTrue(created.contains("u " + users.get(i) + " "), created);
      assertTrue(text.lines().anyMatch(line -> line.matches("After=.*remote-fs.target.*")), text);
      // systemd would give everything in that directory to the unit's user.
      assertTrue(text.lines().noneMatch(line -> line.startsWith("StateDirectory=")), text);
    }
  }

  @Test
  void aFurtherAgentDiffersFromTheFirstOnlyInItsFiles() throws IOException {
    String defaults = "EnvironmentFile=-/etc/default/cairn-agent";
    assertEquals(
        settings("cairn-agent.service")
            .replace("Cairn agent", "Cairn agent %i")
            .replace("agent.yaml", "agent@%i.yaml")
            .replace(defaults, defaults + "\n" + defaults + "@%i"),
        settings("cairn-agent@.service"));
  }

  private static String settings(String unit) throws IOException {
    return Files.readString(FILES.resolve(unit), UTF_8).replaceAll("(?m)^#.*\n", "");
  }
}
