package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.CairnMain;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.localcluster.Await;
import io.cairn.process.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The configuration files of the manifests of release 0.3.0 still work in real processes, whose
 * names stay while each start gives them another address, as pods have it. All addresses are of the
 * loopback device.
 */
@Tag("full")
class MovingPodsIT {
  private static final Path FILES = Path.of("src/test/resources/kubernetes-0.3.0");
  private static final List<String> COORDINATORS =
      List.of("coordinator-0", "coordinator-1", "coordinator-2");
  private static final List<String> AGENTS = List.of("agent-0", "agent-1");
  private static final int ADMIN = 7301;

  /** Five processes start at once, on a machine that may have other work. */
  private static final Duration BOUND = Duration.ofMinutes(4);

  /** Of each process thrice. */
  private static final int STARTS = 15;

  @TempDir Path directory;
  private final Map<String, LoneProcess> pods = new LinkedHashMap<>();
  private final Map<String, String> addresses = new LinkedHashMap<>();
  private int given;

  @AfterEach
  void stop() {
    pods.values().forEach(LoneProcess::close);
  }

  @Test
  void jobsGoOnWhenEveryPodComesBackWithAnotherAddress() throws Exception {
    makeKeys();
    for (String pod : all()) {
      start(pod);
    }
    awaitWell("at first");
    CliResult submitted =
        type(
            "job",
            "submit",
            ExampleFiles.jar().toString(),
            "--class=" + FlightDelays.class.getName(),
            "--interval=1000",
            "--set=input=" + ExampleFiles.FLIGHTS.toUri(),
            "--set=output=" + directory.resolve("output").toUri(),
            "--set=repeat=" + FlightDelaysRun.ENDLESS,
            "--set=ratePerSecond=200",
            "--set=parallelism=2");
    assertEquals(0, submitted.exit(), submitted::toString);
    for (String pod : all()) {
      pods.get(pod).close();
      start(pod);
      awaitWell(pod + " is at " + addresses.get(pod));
    }
    pods.values().forEach(LoneProcess::close);
    for (String pod : all()) {
      start(pod);
    }
    awaitWell("all are elsewhere");
  }

  private static List<String> all() {
    return Stream.concat(COORDINATORS.stream(), AGENTS.stream()).toList();
  }

  /** With the commands that those manifests name. */
  private void makeKeys() throws IOException {
    String keys = directory.resolve("keys").toString();
    make("tls", "init", keys);
    for (String pod : all()) {
      List<String> words = new ArrayList<>(List.of("tls", "issue", keys, kind(pod), pod));
      words.add(pod + "." + kind(pod));
      for (int i = 1; i <= STARTS; i++) { // this test has no names for them
        words.add(address(i));
      }
      make(words.toArray(String[]::new));
    }
    make("token", "secret", keys + "/agent.secret");
    String token = make("token", "create", "me", "--role=operator", "--file=" + keys + "/tokens");
    Files.writeString(Path.of(keys, "operator.token"), token);
  }

  /** What it prints. */
  private static String make(String... words) {
    StringWriter out = new StringWriter();
    int exit = CairnMain.commandLine().setOut(new PrintWriter(out, true)).execute(words);
    assertEquals(0, exit, () -> String.join(" ", words));
    return out.toString();
  }

  private static String kind(String pod) {
    return pod.replaceFirst("-.*", "");
  }

  private static String address(int number) {
    return "127.0.70." + number;
  }

  private void start(String pod) throws IOException {
    given++;
    addresses.put(pod, address(given));
    List<String> hosts = new ArrayList<>();
    addresses.forEach((name, at) -> hosts.add(at + " " + name + "." + kind(name)));
    Path names = Files.write(directory.resolve("hosts"), hosts);
    String yaml =
        Files.readString(FILES.resolve(kind(pod) + ".yaml"))
            .replace("0.0.0.0:", "${ADDRESS}:")
            .replace("s3a://BUCKET/cairn", directory.resolve("store").toUri().toString())
            .replace("/var/lib/cairn", directory.resolve(pod).toString())
            .replace("/keys/", directory.resolve("keys") + "/");
    Map<String, String> environment =
        Map.of(
            "POD",
            pod,
            "ADDRESS",
            address(given),
            "JDK_JAVA_OPTIONS",
            "-Djdk.net.hosts.file=" + names);
    pods.put(pod, LoneProcess.start(kind(pod), pod, yaml, directory, environment));
  }

  private void awaitWell(String when) {
    List<CliResult> output = new ArrayList<>();
    Await.until(
        BOUND,
        () -> {
          output.add(type("status", "--check"));
          return output.get(output.size() - 1).exit() == 0;
        },
        () -> when + ": " + output.get(output.size() - 1));
  }

  private CliResult type(String... words) throws IOException {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--authorities=" + directory.resolve("keys/authorities.pem"));
    all.add("--token-file=" + directory.resolve("keys/operator.token"));
    return CliResult.at(
        COORDINATORS.stream().map(id -> new HostPort(addresses.get(id), ADMIN)).toList(), all);
  }
}
