package io.cairn.benchmarks.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.agent.snapshot.Directories;
import io.cairn.flink.FlinkProgram;
import io.cairn.nexmark.CommittedRows;
import io.cairn.nexmark.Digest;
import io.cairn.nexmark.NexmarkSql;
import io.cairn.nexmark.RunMeter;
import io.cairn.nexmark.RunMeter.Reading;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Runs Nexmark queries as Flink SQL in this process, on one engine. Both engines get the same
 * settings: a parallelism of 2, a checkpoint every second, and the reuse of objects.
 *
 * <p>Each line of the standard input is a request of the form {@code QUERY EVENTS PER-SECOND}. The
 * answer is the line {@code ran WALL-NANOS PROCESSOR-NANOS CHECKPOINTS ROWS CHECKSUM}. The request
 * {@code state} asks for the uncompressed size of the largest checkpoint in Cairn's last run.
 */
public final class SqlWorker {
  private static final Duration CHECKPOINT_EVERY = Duration.ofSeconds(1);

  private final String engine;
  private long stateBytes;
  private final Map<String, String> settings = new HashMap<>();

  private SqlWorker(String engine, List<String> more) {
    this.engine = engine;
    settings.put("parallelism.default", "2");
    settings.put("execution.checkpointing.interval", CHECKPOINT_EVERY.toMillis() + " ms");
    settings.put("pipeline.object-reuse", "true");
    settings.put("restart-strategy.type", "none");
    for (String setting : more) {
      String[] keyAndValue = setting.split("=", 2);
      settings.put(keyAndValue[0], keyAndValue[1]);
    }
  }

  /**
   * Answers requests until the standard input ends.
   *
   * @param args {@code cairn}, or the name of a state backend of Flink. More settings of Flink may
   *     follow, each as {@code KEY=VALUE}.
   */
  public static void main(String[] args) throws Exception {
    SqlWorker worker = new SqlWorker(args[0], List.of(args).subList(1, args.length));
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    // A failure must end the process, although the engine's threads may still be running.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              failure.printStackTrace();
              System.exit(1);
            });
    for (String line = requests.readLine(); line != null; line = requests.readLine()) {
      if (line.equals("state")) {
        System.out.println("ran " + worker.stateBytes);
        continue;
      }
      String[] request = line.split(" ", -1);
      NexmarkSql sql =
          new NexmarkSql(Long.parseLong(request[1]), Long.parseLong(request[2]), Optional.empty());
      Reading ran = worker.run(sql, Integer.parseInt(request[0]));
      System.out.printf(
          Locale.ROOT,
          "ran %d %d %d %d %d%n",
          ran.wallNanos(),
          ran.processorNanos(),
          ran.checkpoints(),
          ran.output().rows(),
          ran.output().sum());
    }
    System.exit(0);
  }

  private Reading run(NexmarkSql sql, int query) throws Exception {
    Path directory = Files.createTempDirectory("nexmark-");
    try {
      Path output = directory.resolve("output");
      NexmarkSql.Script script = sql.toDigest(query, "file://" + output);
      System.gc(); // The garbage of the previous run must not count for this one.
      if (engine.equals("cairn")) {
        onCairn(script, directory.resolve("checkpoints"));
      } else {
        onFlink(script, directory.resolve("checkpoints"));
      }
      Reading reading = RunMeter.take();
      Digest all = reading.output();
      for (Path file : CommittedRows.files(output)) {
        try (Stream<String> lines = Files.lines(file)) {
          all = lines.map(Digest::of).reduce(all, Digest::plus);
        }
      }
      return new Reading(reading.wallNanos(), reading.processorNanos(), reading.checkpoints(), all);
    } finally {
      Directories.delete(directory);
    }
  }

  private void onFlink(NexmarkSql.Script script, Path checkpoints) throws Exception {
    Configuration all = Configuration.fromMap(settings);
    all.setString("state.backend.type", engine);
    all.setString("execution.checkpointing.incremental", "true");
    all.setString("execution.checkpointing.dir", checkpoints.toUri().toString());
    // RocksDB shares the managed memory with the buffers of SQL's windows. This size leaves RocksDB
    // at least the 256 MiB that Cairn's state store has.
    all.setString(
        "taskmanager.memory.managed.size",
        settings.getOrDefault("taskmanager.memory.managed.size", "512m"));
    all.setString("rest.bind-address", "127.0.0.1");
    all.setString("jobmanager.bind-host", "127.0.0.1");
    StreamExecutionEnvironment flink = StreamExecutionEnvironment.createLocalEnvironment(all);
    script.attachTo(flink);
    flink.execute("nexmark");
  }

  private void onCairn(NexmarkSql.Script script, Path checkpoints) throws Exception {
    FlinkProgram program =
        FlinkProgram.of(
            flink -> {
              script.attachTo(flink);
              flink.execute("nexmark");
            });
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      program = program.with(setting.getKey(), setting.getValue());
    }
    stateBytes = UploadingRun.run(program.job(), CHECKPOINT_EVERY, checkpoints);
  }
}
