package io.cairn.cli.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.app.AgentConfig;
import io.cairn.cli.CairnMain;
import io.cairn.coordinator.app.CoordinatorConfig;
import io.cairn.process.logging.LogFormat;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewCommandTest {
  private static final String STORE = "--store=hdfs://nn:8020/cairn";

  @TempDir private Path directory;

  /** The exit code, and all that it says. */
  private String type(String... options) {
    StringWriter output = new StringWriter();
    int exit =
        CairnMain.commandLine()
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true))
            .execute(
                Stream.concat(Stream.of("cluster", "new", directory + "/prod"), Stream.of(options))
                    .toArray(String[]::new));
    return exit + " " + output.toString().strip();
  }

  @Test
  void eachProcessUnderstandsItsFile() throws Exception {
    String output = type("--coordinators-on=m1,m2,m3", "--agents-on=m1,10.0.0.4,fd00::5", STORE);
    assertTrue(output.startsWith("0 "), output);
    Path machines = directory.resolve("prod/machines");
    for (String host : List.of("m1", "m2", "m3")) {
      CoordinatorConfig config =
          CoordinatorConfig.read(here(machines.resolve(host), "coordinator"));
      assertEquals(3, config.replication().membership().members().size());
      assertTrue(config.tls().isPresent());
      assertEquals(LogFormat.DATED, config.logFormat());
    }
    for (String host : List.of("m1", "10.0.0.4", "fd00::5")) {
      AgentConfig config = AgentConfig.read(here(machines.resolve(host), "agent"));
      assertEquals(host, config.advertisedHost());
      assertEquals(LogFormat.DATED, config.logFormat());
    }
    assertEquals(
        "cairn-coordinator\ncairn-agent\n", Files.readString(machines.resolve("m1/units")));
    for (String secret : List.of("c1.key", "a1.key", "agent.secret")) {
      assertEquals(
          "rw-------",
          PosixFilePermissions.toString(
              Files.getPosixFilePermissions(machines.resolve("m1").resolve(secret))));
    }
  }

  @Test
  void agentsHaveTheirOwnTokenFileWithoutTheAdmin() throws Exception {
    String output = type("--coordinators-on=m1", "--agents-on=m1,m2", STORE);
    assertTrue(output.startsWith("0 "), output);
    Path machines = directory.resolve("prod/machines");
    assertEquals(List.of("admin", "metrics"), names(machines.resolve("m1/tokens")));
    assertEquals(List.of("metrics"), names(machines.resolve("m1/agent.tokens")));
    assertTrue(Files.readString(machines.resolve("m1/agent.yaml")).contains("/agent.tokens,"));
    assertTrue(Files.notExists(machines.resolve("m2/tokens")));
  }

  private static List<String> names(Path tokens) throws Exception {
    return Files.readAllLines(tokens).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split("\\s+", -1)[0])
        .toList();
  }

  private static Path here(Path machine, String kind) throws Exception {
    Path file = machine.resolve(kind + ".yaml");
    Files.writeString(file, Files.readString(file).replace("/etc/cairn/", machine + "/"));
    return file;
  }

  @Test
  void whatCannotBeIsSaidInALineAndNothingIsWritten() {
    assertEquals(
        "2 cairn: --coordinators-on: 2 coordinators tolerate no more failures than 1; name"
            + " an odd number",
        type("--coordinators-on=m1,m2", "--agents-on=m1", STORE));
    assertEquals(
        "2 cairn: --agents-on: a machine is named twice; each machine can have only one process"
            + " of each kind",
        type("--coordinators-on=m1", "--agents-on=m1,m1", STORE));
    assertEquals(
        "2 cairn: --agents-on: 'm 1' is not a host name or an address",
        type("--coordinators-on=m1", "--agents-on=m 1", STORE));
    String store = type("--coordinators-on=m1", "--agents-on=m1", "--store=nowhere");
    assertTrue(store.startsWith("2 cairn: --store: "), store);
    assertTrue(Files.notExists(directory.resolve("prod")));
  }

  @Test
  void whatIsThereIsLeftAsItIs() throws Exception {
    Files.createDirectories(directory.resolve("prod"));
    assertEquals(
        "2 cairn: " + directory + "/prod already exists, and was not changed; give a new directory",
        type("--coordinators-on=m1", "--agents-on=m1", STORE));
  }
}
