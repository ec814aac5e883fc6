package io.cairn.chaos;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.CairnMain;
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
import java.util.Objects;

/**
 * Five machines as {@code cairn cluster new} furnishes them: three with a coordinator, two with an
 * agent. Each is an address of the loopback device. Of one thread at a time.
 */
final class Machines implements AutoCloseable {
  /** Five processes start at once, on a machine that may have other work. */
  private static final Duration BOUND = Duration.ofMinutes(4);

  private static final int ADMIN = 7301;
  private static final List<String> COORDINATORS = List.of("c1", "c2", "c3");
  private static final List<String> AGENTS = List.of("a1", "a2");

  private final Path directory;
  private final Path files;
  private final Map<String, LoneProcess> processes = new LinkedHashMap<>();
  private Path store;
  private Path data;

  /** With a store and data in these directories of this one. */
  Machines(Path directory, String store, String data) throws IOException {
    this.directory = directory;
    this.files = directory.resolve("files");
    this.store = directory.resolve(store);
    this.data = directory.resolve(data);
    Files.createDirectories(this.store);
    StringWriter output = new StringWriter();
    int exit =
        CairnMain.commandLine()
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true))
            .execute(
                "cluster",
                "new",
                files.toString(),
                "--coordinators-on="
                    + String.join(",", COORDINATORS.stream().map(this::host).toList()),
                "--agents-on=" + String.join(",", AGENTS.stream().map(this::host).toList()),
                "--store=file:///store");
    if (exit != 0) {
      throw new AssertionError(output.toString());
    }
  }

  /** The one on which the process runs. */
  private String host(String id) {
    return "127.0.80." + (id.charAt(1) - '0' + (id.startsWith("a") ? COORDINATORS.size() : 0));
  }

  static List<String> all() {
    List<String> all = new ArrayList<>(COORDINATORS);
    all.addAll(AGENTS);
    return all;
  }

  /** Nothing runs; the next start finds another store, or no data. */
  void use(String otherStore, String otherData) throws IOException {
    this.store = Files.createDirectories(directory.resolve(otherStore));
    this.data = directory.resolve(otherData);
  }

  void startAll() throws IOException {
    for (String id : all()) {
      start(id);
    }
  }

  private void start(String id) throws IOException {
    String kind = id.startsWith("c") ? "coordinator" : "agent";
    Path machine = files.resolve("machines").resolve(host(id));
    String yaml =
        Files.readString(machine.resolve(kind + ".yaml"))
            .replace("/etc/cairn/", machine + "/")
            .replace("/var/lib/cairn", data.toString())
            .replace("0.0.0.0", host(id))
            .replace("file:///store", store.toUri().toString());
    processes.put(id, LoneProcess.start(kind, id, yaml, directory));
  }

  /** Kills it; returns when it serves again. */
  void restart(String id) throws IOException {
    Objects.requireNonNull(processes.get(id), id).close();
    start(id);
    var unused = Objects.requireNonNull(processes.get(id)).awaitReady();
  }

  /** What whoever has the directory {@code client} types. */
  CliResult type(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--authorities=" + files.resolve("client/authorities.pem"));
    all.add("--token-file=" + files.resolve("client/admin.token"));
    return CliResult.at(
        COORDINATORS.stream().map(id -> new HostPort(host(id), ADMIN)).toList(), all);
  }

  /** Waits until a command says that. */
  void await(String expected, String... words) {
    CliResult[] output = new CliResult[1];
    Await.until(
        BOUND,
        () -> {
          output[0] = type(words);
          return output[0].exit() == 0 && output[0].out().contains(expected);
        },
        () -> expected + ", of " + output[0]);
  }

  /** Waits until the job has completed another checkpoint. */
  void awaitCheckpoint(String job) {
    long[] first = {-1};
    Await.until(
        BOUND,
        () -> {
          String shown = type("job", "show", job, "--output=json").out();
          long newest = Answers.read(shown, JobInfo.class).lastCompleted();
          first[0] = first[0] < 0 ? newest : first[0];
          return newest > first[0];
        },
        () -> "a checkpoint after " + first[0] + ": " + type("status"));
  }

  void killAll() {
    processes.values().forEach(LoneProcess::close);
  }

  @Override
  public void close() {
    killAll();
  }
}
