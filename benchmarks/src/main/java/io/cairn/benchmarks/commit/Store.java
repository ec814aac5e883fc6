package io.cairn.benchmarks.commit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.benchmarks.report.Contender;
import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.cli.hdfs.HdfsProcesses;
import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.process.FreePorts;
import io.cairn.servers.MemoryS3;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;

/**
 * The servers that hold the checkpoints of one run.
 *
 * @param root the URI below which an engine may write
 * @param settings the properties of Hadoop's client, which both engines get
 * @param pids the processes of HDFS, whose processor time is part of the result
 * @param nameNode the address of the active NameNode's web server, or an empty string
 */
record Store(
    String root, Map<String, String> settings, List<Long> pids, String nameNode, Closeable servers)
    implements Closeable {

  /** Cairn's defaults. With Hadoop's own, closing a file may take Flink 400 ms. */
  private static final Map<String, String> CLIENT =
      Map.of(
          "dfs.client.block.write.locateFollowingBlock.initial.delay.ms",
          "10",
          "dfs.client.block.write.locateFollowingBlock.retries",
          "10",
          "dfs.client-write-packet-size",
          "262144",
          "fs.s3a.performance.flags",
          "create,delete,mkdir",
          "fs.s3a.path.style.access",
          "true",
          "fs.s3a.input.stream.type",
          "classic");

  /** The NameNode counts each call again as "Overall", and a failed one under its exception. */
  private static final Pattern CALLS = Pattern.compile("(?!Overall)\\w+(?<!Exception)NumOps");

  /** The calls that DataNodes make whether or not a client is working. */
  private static final List<String> ROUTINE =
      List.of("SendHeartbeatNumOps", "BlockReportNumOps", "CacheReportNumOps");

  /** What 2,000 updates of 1 kB in a second amount to in 20 ms. */
  private static final int SYNCED_BYTES = 40_000;

  private static final int SYNCS = 2_000;

  enum Kind {
    /** One NameNode and one DataNode. */
    HDFS,
    /** Two NameNodes, three JournalNodes and three DataNodes. */
    REPLICATED_HDFS,
    /** A server on this machine with the delays of S3. */
    S3,
    DIRECTORY
  }

  static Store start(Kind kind, Path directory) throws IOException, InterruptedException {
    Files.createDirectories(directory);
    return switch (kind) {
      case HDFS -> {
        String web = "127.0.0.1:" + FreePorts.find(1).get(0);
        yield of(HdfsServers.start(directory, Map.of("dfs.namenode.http-address", web)), web);
      }
      case REPLICATED_HDFS -> {
        HdfsPair pair = HdfsPair.launch(directory, Map.of());
        yield of(
            pair,
            pair.clientSettings().getOrDefault("dfs.namenode.http-address.pair.namenode1", ""));
      }
      case S3 -> {
        DelayedS3 s3 = new DelayedS3();
        yield new Store("s3a://" + MemoryS3.BUCKET, withClient(s3.client()), List.of(), "", s3);
      }
      case DIRECTORY -> new Store("file://" + directory, CLIENT, List.of(), "", () -> {});
    };
  }

  private static Store of(HdfsProcesses hdfs, String web) {
    List<Long> pids = hdfs.servers().stream().map(hdfs::pid).toList();
    return new Store(hdfs.uri().toString(), withClient(hdfs.clientSettings()), pids, web, hdfs);
  }

  private static Map<String, String> withClient(Map<String, String> own) {
    Map<String, String> all = new TreeMap<>(CLIENT);
    all.putAll(own);
    return all;
  }

  /** Writes the settings to a new directory, and returns the variable that names it. */
  Map<String, String> environment(Path directory) throws IOException {
    HdfsProcesses.write(settings, Files.createDirectory(directory).resolve("core-site.xml"));
    return Map.of("HADOOP_CONF_DIR", directory.toString());
  }

  /** Returns the price of all requests to S3, or NaN on another store. */
  double dollars() {
    return servers instanceof DelayedS3 s3 ? s3.dollars() : Double.NaN;
  }

  /** Returns how many calls the NameNode has served, or NaN if there is none. */
  double nameNodeCalls() throws IOException {
    if (nameNode.isEmpty()) {
      return Double.NaN;
    }
    String query = "/jmx?qry=Hadoop:service=NameNode,name=RpcDetailedActivityForPort*";
    try (InputStream in = URI.create("http://" + nameNode + query).toURL().openStream()) {
      JsonNode counters = new ObjectMapper().readTree(in).required("beans").required(0);
      return counters.properties().stream()
          .filter(one -> CALLS.matcher(one.getKey()).matches() && !ROUTINE.contains(one.getKey()))
          .mapToLong(one -> one.getValue().asLong())
          .sum();
    }
  }

  /** Returns the median time of appending to an open file and syncing it, after a warm-up. */
  double bareSyncMillis() throws IOException {
    Configuration client = new Configuration();
    settings.forEach(client::set);
    List<Double> millis = new ArrayList<>();
    byte[] bytes = new byte[SYNCED_BYTES];
    try (FileSystem files = FileSystem.newInstance(URI.create(root + "/"), client);
        FSDataOutputStream out = files.create(new org.apache.hadoop.fs.Path(root + "/synced"))) {
      for (int i = 0; i < SYNCS; i++) {
        long begun = System.nanoTime();
        out.write(bytes);
        out.hsync();
        millis.add((System.nanoTime() - begun) / 1e6);
      }
    }
    return Contender.median(millis.subList(SYNCS / 2, SYNCS));
  }

  @Override
  public void close() throws IOException {
    servers.close();
  }
}
