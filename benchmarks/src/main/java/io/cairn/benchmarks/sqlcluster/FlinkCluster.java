package io.cairn.benchmarks.sqlcluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.agent.Directories;
import io.cairn.benchmarks.report.Contender;
import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A JobManager and a TaskManager of Flink, which run one job. */
final class FlinkCluster implements SqlEngine {
  private static final String HOST = "127.0.0.1";
  private static final int JOB_MANAGER_HEAP_MIB = 768;

  /** The bounds of Cairn's histogram of pauses, in milliseconds. */
  private static final double[] PAUSE_BOUNDS = {
    1, 10, 25, 50, 75, 100, 120, 150, 200, 300, 500, 1_000, 5_000, Double.POSITIVE_INFINITY
  };

  private final Path directory;
  private final List<String> settings = new ArrayList<>();
  private final List<ChildProcess> processes = new ArrayList<>();

  private final Memory memory;
  private final int restPort;
  private String job = "";
  private long lastOfWarmUp;

  /** Chooses the settings, without starting a process. */
  FlinkCluster(String backend, Memory memory, Path work) throws IOException {
    this.memory = memory;
    directory = Files.createTempDirectory(work, "flink-");
    List<Integer> ports = FreePorts.find(2);
    restPort = ports.get(1);
    for (String key :
        List.of(
            "jobmanager.bind-host",
            "taskmanager.bind-host",
            "jobmanager.rpc.address",
            "rest.address",
            "rest.bind-address",
            "taskmanager.host")) {
      settings.add(key + "=" + HOST);
    }
    settings.addAll(
        List.of(
            "jobmanager.rpc.port=" + ports.get(0),
            "rest.port=" + restPort,
            "taskmanager.numberOfTaskSlots=2",
            "parallelism.default=2",
            "taskmanager.memory.managed.size=" + memory.stateMebibytes() + "m",
            "state.backend.type=" + backend,
            "execution.checkpointing.incremental=true",
            "execution.checkpointing.dir=" + directory.resolve("checkpoints").toUri(),
            "web.checkpoints.history=1000",
            "restart-strategy.type=none"));
  }

  /** Starts the processes, and returns when the script's job has been submitted. */
  @Override
  public void submit(String script) throws IOException {
    Path file = Files.writeString(directory.resolve("job.sql"), script);
    processes.add(launch(memory.jvm(), "taskmanager", "none"));
    processes.add(launch(Jvm.quickStart(JOB_MANAGER_HEAP_MIB), "jobmanager", file.toString()));
    job = processes.get(1).awaitReady(BOUND).replaceFirst(".* ", "");
  }

  private ChildProcess launch(List<String> options, String role, String script) throws IOException {
    List<String> command = new ArrayList<>(Contender.sqlNode(options, directory));
    command.addAll(List.of(role, script));
    command.addAll(settings);
    return Launch.of(command)
        .inOwnSession()
        .endingWithParent(Signal.KILL)
        .start(role, directory.resolve(role + ".log"));
  }

  @Override
  public List<Long> pids() {
    return processes.stream().map(ChildProcess::pid).toList();
  }

  private JsonNode get(String path) throws IOException {
    URI uri = URI.create("http://" + HOST + ":" + restPort + "/jobs/" + job + path);
    try (InputStream in = uri.toURL().openStream()) {
      return new ObjectMapper().readTree(in);
    }
  }

  @Override
  public List<Checkpoint> checkpoints() throws IOException {
    if (get("/status").path("status").asText().startsWith("FAIL")) {
      throw new IOException("the job has failed on Flink: " + get("/exceptions"));
    }
    List<Checkpoint> completed = new ArrayList<>();
    for (JsonNode one : get("/checkpoints").path("history")) {
      if (one.path("status").asText().equals("COMPLETED")) {
        completed.add(
            new Checkpoint(
                one.path("id").asLong(),
                one.path("trigger_timestamp").asLong(),
                one.path("end_to_end_duration").asLong(),
                one.path("checkpointed_size").asLong(),
                one.path("state_size").asLong(),
                one.path("persisted_data").asLong()));
      }
    }
    return completed;
  }

  @Override
  public boolean hasFinished() throws IOException {
    return get("/status").path("status").asText().equals("FINISHED");
  }

  @Override
  public void endWarmUp() throws IOException {
    lastOfWarmUp = checkpoints().stream().mapToLong(Checkpoint::id).max().orElse(0);
  }

  /**
   * Counts the synchronous parts of the subtasks' snapshots. Flink leaves out what the operators do
   * before the barrier, such as emptying the buffers of windows. Cairn's figure includes it.
   */
  @Override
  public SortedMap<Double, Long> pauses() throws IOException {
    List<Long> millis = new ArrayList<>();
    for (Checkpoint checkpoint : checkpoints()) {
      if (checkpoint.id() > lastOfWarmUp) {
        String details = "/checkpoints/details/" + checkpoint.id();
        for (Iterator<String> ids = get(details).path("tasks").fieldNames(); ids.hasNext(); ) {
          for (JsonNode subtask : get(details + "/subtasks/" + ids.next()).path("subtasks")) {
            millis.add(subtask.required("checkpoint").required("sync").asLong());
          }
        }
      }
    }
    SortedMap<Double, Long> counts = new TreeMap<>();
    for (double bound : PAUSE_BOUNDS) {
      counts.put(bound, millis.stream().filter(pause -> pause <= bound).count());
    }
    return counts;
  }

  @Override
  public void close() throws IOException {
    processes.forEach(ChildProcess::kill);

    Directories.delete(directory);
  }
}
