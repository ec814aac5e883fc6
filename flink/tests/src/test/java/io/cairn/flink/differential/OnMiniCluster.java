package io.cairn.flink.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.flink.adapter.control.Outcome;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.runtime.jobgraph.JobGraph;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Runs a program on Flink. Its only faults are the failures of its operators. */
final class OnMiniCluster extends Engine {
  private static final int MAX_RUNS = 5;

  private final MiniCluster flink;
  private SavepointRestoreSettings from = SavepointRestoreSettings.none();
  private JobID job;

  private OnMiniCluster(MiniCluster flink, RandomProgram program, Path directory)
      throws IOException {
    super(program, directory);
    this.flink = flink;
  }

  /**
   * Returns Flink's outcome, from a run in which Flink itself keeps the rules and loses no record.
   * On a busy machine, a few runs do not: for example, Flink restarts a job whose stop has met a
   * task that was finishing, and so loses records of a queue. Only Flink's runs are ever repeated.
   */
  static Outcome outcome(MiniCluster flink, RandomProgram program, Path directory)
      throws Exception {
    int records = program.records() * program.sources().size();
    for (int run = 1; ; run++) {
      try {
        Outcome outcome =
            new OnMiniCluster(flink, program, directory.resolve("flink-" + run)).run();
        List<String> broken = new ArrayList<>(outcome.brokenRules());
        // Flink often breaks this rule with unaligned checkpoints. Cairn must keep it even then.
        if (program.alignmentMillis() >= 0) {
          broken.removeIf(Coordinated.EARLIER_EVENT_PRECEDES::equals);
        }
        assertEquals(List.of(), broken, () -> "Flink breaks rules in " + program);
        assertEquals(records, outcome.output().size(), () -> "Flink's records in " + program);
        return outcome;
      } catch (AssertionError | JobExecutionException | TimeoutException e) {
        if (run == MAX_RUNS) {
          throw e;
        }
        System.out.println("Flink's run of seed " + program.seed() + " is repeated: " + e);
      }
    }
  }

  /** Starts a cluster that several jobs can share. */
  static MiniCluster startCluster() throws Exception {
    Map<String, String> settings =
        Map.of(
            "rest.bind-port", "0",
            "rest.bind-address", "localhost",
            "jobmanager.bind-host", "localhost",
            "taskmanager.bind-host", "localhost",
            "taskmanager.memory.network.min", "96m",
            "taskmanager.memory.network.max", "96m",
            "taskmanager.memory.segment-size", "8kb",
            "pekko.ask.timeout", "5 min",
            "heartbeat.timeout", "5 min");
    MiniCluster cluster =
        new MiniCluster(
            new MiniClusterConfiguration.Builder()
                .setConfiguration(Configuration.fromMap(settings))
                .setNumSlotsPerTaskManager(32)
                .build());
    cluster.start();
    return cluster;
  }

  @Override
  void start(int parallelism) throws Exception {
    StreamExecutionEnvironment env = new StreamExecutionEnvironment();
    program.define(env, evidence, parallelism);
    JobGraph graph = env.getStreamGraph().getJobGraph();
    graph.setSavepointRestoreSettings(from);
    job = flink.submitJob(graph).get().getJobID();
  }

  /** Flink refuses a savepoint while a task starts or finishes, so the request is repeated. */
  private String saved(Function<String, CompletableFuture<String>> request) throws Exception {
    String directory = evidence.file("savepoints").toUri().toString();
    Callable<Optional<String>> attempt =
        () ->
            flink.getJobStatus(job).get().isTerminalState()
                ? Optional.empty()
                : Optional.of(request.apply(directory).get());
    Optional<String> path = Await.answer(BOUND, attempt, "a savepoint of " + program);
    if (path.isEmpty()) {
      awaitEnd();
    }
    return path.orElseThrow();
  }

  @Override
  void stopWithSavepoint() throws Exception {
    from =
        SavepointRestoreSettings.forPath(
            saved(
                into -> flink.stopWithSavepoint(job, into, false, SavepointFormatType.CANONICAL)));

    awaitEnd();
  }

  @Override
  void savepoint() throws Exception {
    var unused =
        saved(into -> flink.triggerSavepoint(job, into, false, SavepointFormatType.CANONICAL));
  }

  @Override
  void rescale(int parallelism) throws Exception {
    stopWithSavepoint();
    start(parallelism);
  }

  @Override
  void kill() {}

  @Override
  void awaitEnd() throws Exception {
    var unused =
        flink
            .requestJobResult(job)
            .get(BOUND.toSeconds(), TimeUnit.SECONDS)
            .toJobExecutionResult(getClass().getClassLoader());
  }

  @Override
  public void close() {
    var unused = flink.cancelJob(job);
  }
}
