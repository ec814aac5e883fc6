package io.cairn.demo.flink;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.cairn.process.FreePorts;
import io.cairn.process.JavaOptions;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the job on a standalone Flink cluster with high availability: ZooKeeper, two JobManagers and
 * two TaskManagers. Each is a process of its own that listens only on the loopback address.
 */
final class FlinkEngine implements Engine, AutoCloseable {
  static final int HEAP_MIB = 512;

  private static final String HOST = "127.0.0.1";
  private static final String MAIN = "io.cairn.demo.flink.FlinkProcess";
  private static final String ZOOKEEPER =
      "org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.server.ZooKeeperServerMain";
  private static final String LEADER = "jobmanager-1";

  /** A request that takes longer is repeated. */
  private static final Duration REQUEST_BOUND = Duration.ofSeconds(10);

  private final Path directory;
  private final Jars jars;
  private final List<String> settings = new ArrayList<>();
  private final Map<String, ChildProcess> processes = new LinkedHashMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ObjectMapper json = new ObjectMapper();
  private final int zooKeeperPort;
  private final int leaderPort;
  private final int standbyPort;
  private String jobPath = "";

  /**
   * Chooses the cluster's ports and settings, and starts nothing yet.
   *
   * @param timeoutSeconds the timeout of ZooKeeper's sessions and of the heartbeats, or 0 for
   *     Flink's defaults
   */
  FlinkEngine(Path directory, Jars jars, int timeoutSeconds) throws IOException {
    this.directory = directory;
    this.jars = jars;
    List<Integer> ports = FreePorts.find(3);
    zooKeeperPort = ports.get(0);
    leaderPort = ports.get(1);
    standbyPort = ports.get(2);
    Stream.of(
            "jobmanager.rpc.address",
            "jobmanager.bind-host",
            "rest.address",
            "rest.bind-address",
            "taskmanager.host",
            "taskmanager.bind-host")
        .forEach(key -> settings.add(key + "=" + HOST));
    settings.add("high-availability.type=zookeeper");
    settings.add("high-availability.zookeeper.quorum=" + HOST + ":" + zooKeeperPort);
    settings.add("high-availability.storageDir=file://" + directory.resolve("ha"));
    settings.add("execution.checkpointing.dir=file://" + directory.resolve("checkpoints"));
    settings.add("web.refresh-interval=100ms"); // The REST API caches its answers for this long.
    settings.add("web.submit.enable=false");
    if (timeoutSeconds > 0) {
      settings.add("high-availability.zookeeper.client.session-timeout=" + timeoutSeconds + "s");
      settings.add("heartbeat.interval=500ms");
      settings.add("heartbeat.timeout=" + timeoutSeconds + "s");
      // A call must not time out before a heartbeat does. Flink's default is 10 s.
      settings.add("pekko.ask.timeout=" + Math.max(10, 3 * timeoutSeconds) + "s");
    }
  }

  @Override
  public void start(DemoJob job) throws Exception {
    startZooKeeper();
    startFlink(LEADER, "jobmanager", List.of("rest.port=" + leaderPort));
    Await.until(this, "Flink has a leader", () -> get(leaderPort, "overview").has("taskmanagers"));
    for (int number = 1; number <= DemoJob.PARALLELISM; number++) {
      startFlink("taskmanager-" + number, "taskmanager", List.of());
    }
    Await.until(
        this,
        "Flink's TaskManagers have registered",
        () -> get(leaderPort, "overview").path("taskmanagers").asInt() == DemoJob.PARALLELISM);
    List<String> ofClient = new ArrayList<>(DemoJob.SETTINGS);
    ofClient.add("execution.target=remote");
    startFlink("client", job.script().toString(), ofClient);
    Await.submitted(this, Objects.requireNonNull(processes.remove("client")));
    Await.until(this, "the job's tasks have started", () -> job.taskStarts() > 0);
    // The standby starts only now. So the first JobManager leads unless the job has restarted.
    startFlink("jobmanager-2", "jobmanager", List.of("rest.port=" + standbyPort));
    Await.until(this, "Flink's standby JobManager knows the job", this::findJob);
  }

  private boolean findJob() throws IOException, InterruptedException {
    String id = get(standbyPort, "jobs").at("/jobs/0/id").asText();
    jobPath = "jobs/" + id;
    return !id.isEmpty();
  }

  /**
   * Starts ZooKeeper with a short tick, which allows short session timeouts. The maximum session
   * timeout is the same as with ZooKeeper's usual tick.
   */
  private void startZooKeeper() throws IOException {
    Path file =
        Files.write(
            directory.resolve("zoo.cfg"),
            List.of(
                "tickTime=250",
                "maxSessionTimeout=40000",
                "admin.enableServer=false",
                "clientPortAddress=" + HOST,
                "clientPort=" + zooKeeperPort,
                "dataDir=zookeeper"));
    launch("zookeeper", ZOOKEEPER, List.of(file.toString()));
  }

  private void startFlink(String name, String role, List<String> more) throws IOException {
    launch(name, MAIN, Stream.of(List.of(role), settings, more).flatMap(List::stream).toList());
  }

  private void launch(String name, String main, List<String> arguments) throws IOException {
    Jvm jvm = Jvm.plain().quick(HEAP_MIB).classPath(jars.classPath());
    jvm.with("-Djava.io.tmpdir=" + directory, "-XX:-UsePerfData");
    jvm.with("-Dlogback.configurationFile=io/cairn/demo/flink/logback.xml");
    JavaOptions.OPEN_PACKAGES.forEach(
        one -> jvm.with("--add-opens=java.base/" + one + "=ALL-UNNAMED"));
    processes.put(
        name,
        Launch.of(jvm.command(main, arguments))
            .in(directory)
            .endingWithParent(Signal.KILL)
            .inOwnSession()
            .startUnread(name, directory.resolve(name + ".log")));
  }

  @Override
  public boolean killLeader() {
    Objects.requireNonNull(processes.remove(LEADER)).kill();
    return true;
  }

  /** A new JobManager restores the newest checkpoint that has completed. */
  @Override
  public Optional<Boolean> hasCompleted(long checkpoint) throws IOException, InterruptedException {
    JsonNode restored = get(standbyPort, jobPath + "/checkpoints").at("/latest/restored/id");
    return restored.isNumber() ? Optional.of(restored.asLong() == checkpoint) : Optional.empty();
  }

  @Override
  public boolean hasFinished() throws IOException, InterruptedException {
    return get(standbyPort, jobPath + "/status").path("status").asText().equals("FINISHED");
  }

  @Override
  public void requireAlive() throws IOException {
    for (ChildProcess process : processes.values()) {
      if (!process.alive()) {
        throw new DisturbedException("a process has ended unexpectedly:" + process.described());
      }
    }
  }

  @Override
  public String describedJob() throws IOException, InterruptedException {
    int port = processes.containsKey(LEADER) ? leaderPort : standbyPort;
    String status = get(port, "jobs").at("/jobs/0/status").asText();
    return status.isEmpty() ? "Flink does not report the job" : "the job is " + status;
  }

  /** Reads from a JobManager's REST API. Returns a missing node while it does not answer. */
  private JsonNode get(int port, String path) throws IOException, InterruptedException {
    URI uri = URI.create("http://" + HOST + ":" + port + "/" + path);
    try {
      HttpRequest request = HttpRequest.newBuilder(uri).timeout(REQUEST_BOUND).build();
      return json.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
    } catch (ConnectException | HttpTimeoutException e) {
      return MissingNode.getInstance();
    }
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::kill);
  }
}
