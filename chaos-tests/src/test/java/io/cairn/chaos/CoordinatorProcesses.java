package io.cairn.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.localcluster.Await;
import io.cairn.process.FreePorts;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Real coordinator processes on loopback, whose failpoints can be armed. Of the test's thread. */
final class CoordinatorProcesses implements AutoCloseable {
  static final Duration BOUND = Duration.ofSeconds(60);

  /** So that nobody is replaced because the machine was busy for a moment. */
  private static final String UNHURRIED =
      """
      agentLeaseMillis: 8000
      raft: {electionTimeoutMillis: 1000}
      """;

  private static final Duration START_BOUND = Duration.ofMinutes(5);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path root;
  private final String blobStore;
  private final String settings;
  private final List<Integer> ports = new ArrayList<>();
  private final List<ChildProcess> processes = new ArrayList<>();
  private final HttpClient client =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

  /** The ports of a coordinator, in the order of the configuration. */
  enum Port {
    RAFT(0),
    SESSION(1),
    ADMIN(2);

    private final int place;

    Port(int place) {
      this.place = place;
    }
  }

  private CoordinatorProcesses(Path root, String blobStore, String settings) {
    this.root = root;
    this.blobStore = blobStore;
    this.settings = settings;
  }

  static CoordinatorProcesses start(Path root, int size, String blobStore) throws Exception {
    return start(root, size, blobStore, UNHURRIED);
  }

  /** With these lines of configuration besides the addresses. */
  static CoordinatorProcesses start(Path root, int size, String blobStore, String settings)
      throws Exception {
    CoordinatorProcesses cluster = new CoordinatorProcesses(root, blobStore, settings);
    cluster.ports.addAll(FreePorts.find(size * Port.values().length));
    try {
      for (int i = 0; i < size; i++) {
        cluster.processes.add(cluster.launch(i));
      }
      for (ChildProcess process : cluster.processes) {
        process.awaitReady(START_BOUND);
      }
      cluster.awaitServing();
      return cluster;
    } catch (Exception | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  int port(int member, Port port) {
    return ports.get(member * Port.values().length + port.place);
  }

  InetSocketAddress address(int member, Port port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port(member, port));
  }

  List<String> sessions() {
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < processes.size(); i++) {
      addresses.add("127.0.0.1:" + port(i, Port.SESSION));
    }
    return addresses;
  }

  private ChildProcess launch(int member) throws IOException {
    int size = ports.size() / Port.values().length;
    StringBuilder text = new StringBuilder();
    text.append("id: c").append(member + 1).append('\n');
    text.append("dataDir: ").append(directory(member)).append("\nbootstrap: true\nmembers:\n");
    for (int i = 0; i < size; i++) {
      text.append("  - id: c").append(i + 1).append('\n');
      for (Port port : Port.values()) {
        text.append("    ").append(port.name().toLowerCase(java.util.Locale.ROOT));
        text.append(": \"127.0.0.1:").append(port(i, port)).append("\"\n");
      }
    }
    text.append("blobStore: ").append(blobStore).append('\n').append(settings);
    Path config = root.resolve("c" + (member + 1) + ".yaml");
    Files.writeString(config, text);
    return Jvm.ofCairn()
        .quick(192)
        .launch(ArmedCoordinator.class, config.toString())
        .start("c" + (member + 1), log(member));
  }

  private Path directory(int member) {
    return root.resolve("c" + (member + 1));
  }

  private Path log(int member) {
    return root.resolve("c" + (member + 1) + ".log");
  }

  /** What this coordinator wrote to its log so far. */
  List<String> logLines(int member) throws IOException {
    return Files.readAllLines(log(member));
  }

  List<HistoryEvent> history(int member) throws IOException {
    return HistoryReader.read(directory(member).resolve("history.jsonl"));
  }

  int size() {
    return processes.size();
  }

  /** From now on this plan holds in that process. */
  void arm(int member, String plan) throws IOException {
    processes.get(member).tell(plan);
    processes.get(member).awaitLine("armed", BOUND);
  }

  /** Waits until the process has ended by itself; its exit code. */
  int awaitEnd(int member) throws IOException {
    return processes.get(member).awaitExitCode(BOUND);
  }

  /** SIGKILL; returns when the process is gone. */
  void kill(int member) throws InterruptedException {
    processes.get(member).kill();
  }

  /** SIGSTOP: the process is there and does nothing. */
  void pause(int member) throws Exception {
    processes.get(member).signal(Signal.STOP);
  }

  /** SIGCONT: the opposite of {@link #pause}. */
  void resume(int member) throws Exception {
    processes.get(member).signal(Signal.CONT);
  }

  void restart(int member) throws IOException {
    processes.set(member, launch(member));
    processes.get(member).awaitReady(START_BOUND);
  }

  /** Waits until every coordinator answers with what a majority has. */
  void awaitServing() {
    for (int member = 0; member < processes.size(); member++) {
      int asked = member;
      Await.until(
          BOUND,
          () -> call(asked, "GET", "jobs", "").statusCode() == 200,
          () -> "c" + (asked + 1) + " serves");
    }
  }

  /** Which member leads. */
  int leader() {
    int[] found = {-1};
    Await.until(
        BOUND,
        () -> {
          String id = get("cluster").path("leader").path("id").asText("");
          found[0] = id.isEmpty() ? -1 : Integer.parseInt(id.substring(1)) - 1;
          return found[0] >= 0;
        },
        () -> "a leader");
    return found[0];
  }

  /** A linearizable read, of any member that answers. */
  JsonNode get(String path) throws Exception {
    return any("GET", path, "");
  }

  /** A command, of any member that answers; it may be repeated as it has a request id. */
  JsonNode post(String path, String body) {
    JsonNode[] answer = {JSON.nullNode()};
    Await.until(
        BOUND,
        () -> {
          answer[0] = any("POST", path, body);
          return true;
        },
        () -> "an answer to POST " + path);
    return answer[0];
  }

  private JsonNode any(String method, String path, String body) throws Exception {
    Exception last = new IOException("no coordinator");
    for (int member = 0; member < processes.size(); member++) {
      try {
        HttpResponse<String> answer = call(member, method, path, body);
        if (answer.statusCode() == 200) {
          return JSON.readTree(answer.body());
        }
        last = new IOException(answer.statusCode() + ": " + answer.body());
      } catch (IOException e) {
        last = e;
      }
    }
    throw last;
  }

  HttpResponse<String> call(int member, String method, String path, String body)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + port(member, Port.ADMIN) + "/api/v1/" + path);
    return client.send(
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofSeconds(5))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    processes.forEach(ChildProcess::kill);
  }
}
