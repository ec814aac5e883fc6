package io.cairn.changes;

import io.cairn.admin.AdminClient;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.chaos.CliResult;
import io.cairn.chaos.faults.servers.FaultyServer.Result;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.servers.Gateway;
import io.cairn.servers.KafkaTopics;
import io.cairn.servers.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** One run's part of a cluster of processes: its own files, tables and topics on shared servers. */
final class ClusterTestbed implements Testbed {
  static final List<String> SINKS = List.of(Version.OUT, Version.AUDIT);

  /** What all runs share. */
  record Shared(LocalCluster cluster, PostgresServer database, KafkaTopics topics, Path jar) {}

  /** The ways from one sink to the servers. No other sink uses them at the same time. */
  record Gateways(Gateway database, Gateway kafka) {}

  private final Shared shared;
  private final Map<String, Gateways> gateways;
  private final String prefix;
  private final Path directory;

  ClusterTestbed(long seed, Shared shared, Map<String, Gateways> gateways) throws Exception {
    this.shared = shared;
    this.gateways = gateways;
    prefix = "seed" + seed + "_";
    directory = Files.createDirectory(shared.cluster().directory().resolve("seed-" + seed));
    for (String sink : SINKS) {
      shared.database().execute("create table " + prefix + sink + " (text text)");
      shared.topics().create(prefix + sink, 2);
    }
  }

  @Override
  public Code code() {
    Map<String, String> arguments =
        new TreeMap<>(Map.of("directory", directory.toString(), "prefix", prefix));
    gateways.forEach(
        (sink, ways) -> {
          arguments.put(sink + "-kafka", ways.kafka().address());
          arguments.put(
              sink + "-database",
              shared.database().url().replaceFirst("//[^/]+", "//" + ways.database().address()));
        });
    return new Code(shared.jar(), DeployedCountedJob.class.getName(), arguments);
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public AdminClient client() {
    return shared.cluster().admin().retryingFor(JobHandle.BOUND);
  }

  @Override
  public Result cairn(List<String> words) {
    List<String> all = new ArrayList<>(words);
    all.add("--request-timeout=60");
    CliResult result = CliResult.at(shared.cluster().adminAddresses(), all);
    return new Result(result.exit(), result.output());
  }

  @Override
  public void set(Conditions conditions) throws IOException {
    for (String sink : SINKS) {
      boolean cut = conditions.unreachable().equals(sink);
      gateways.get(sink).database().setCut(cut);
      gateways.get(sink).kafka().setCut(cut);
    }
    Path next = Files.writeString(directory.resolve("next"), DeployedCountedJob.textOf(conditions));
    Files.move(
        next, directory.resolve(DeployedCountedJob.CONDITIONS), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void pass(Duration time) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(time.toMillis());
  }

  @Override
  public List<String> committed(String sink) throws Exception {
    List<String> lines = new ArrayList<>(shared.topics().committed(prefix + sink));
    lines.addAll(shared.database().execute("select text from " + prefix + sink));
    File[] files =
        directory.resolve(sink).resolve(TransactionalFileSink.COMMITTED).toFile().listFiles();
    for (File file : files == null ? new File[0] : files) {
      lines.addAll(Files.readAllLines(file.toPath()));
    }
    return lines;
  }

  @Override
  public boolean checksStores() {
    return true;
  }
}
