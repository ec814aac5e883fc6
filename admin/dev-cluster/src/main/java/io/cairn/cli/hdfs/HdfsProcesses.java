package io.cairn.cli.hdfs;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.SafeModeAction;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.HdfsConstants;

/**
 * An HDFS whose servers a test can kill and start one by one. The name of each server begins with
 * {@code namenode} or {@code datanode}. Only one thread may change the servers.
 */
public interface HdfsProcesses extends Closeable {
  /** Returns the root of the file system. */
  URI uri();

  /** Returns the Hadoop properties that a client needs. */
  default Map<String, String> clientSettings() {
    return Map.of("dfs.replication", "1");
  }

  default List<String> servers() {
    return List.of("namenode", "datanode");
  }

  /** Returns the process id of a server, or 0 if it is not running. */
  long pid(String server);

  /** Kills a server with SIGKILL, and waits until its process has ended. */
  void kill(String server) throws IOException, InterruptedException;

  /** Starts a server that is not running, with its data. */
  void start(String server) throws IOException, InterruptedException;

  /**
   * Waits until all DataNodes have reported their disks and the NameNode has left safe mode.
   *
   * @throws IOException if that takes more than 90 seconds
   */
  default void awaitWritable() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
    long wanted = servers().stream().filter(name -> name.startsWith("datanode")).count();
    Configuration client = new Configuration();
    clientSettings().forEach(client::set);
    client.set("ipc.client.connect.max.retries", "1");
    client.set("ipc.client.rpc-timeout.ms", "5000");
    client.set("dfs.client.failover.max.attempts", "2");
    String trouble = "";
    while (System.nanoTime() < deadline) {
      try (FileSystem files = FileSystem.newInstance(uri(), client)) {
        DistributedFileSystem hdfs = (DistributedFileSystem) files;
        boolean safe = hdfs.setSafeMode(SafeModeAction.GET, true);
        long live =
            Stream.of(hdfs.getDataNodeStats(HdfsConstants.DatanodeReportType.LIVE))
                .filter(node -> node.getCapacity() > 0)
                .count();
        if (!safe && live >= wanted) {
          return;
        }
        trouble = live + " DataNodes, safe mode " + safe;
      } catch (IOException e) {
        trouble = e.toString();
      }
      Thread.sleep(100);
    }
    throw new IOException("HDFS at " + uri() + " cannot be written: " + trouble);
  }

  /** Writes properties as a configuration file of Hadoop. */
  static void write(Map<String, String> settings, Path file) throws IOException {
    Configuration conf = new Configuration(false);
    settings.forEach(conf::set);
    try (OutputStream out = Files.newOutputStream(file)) {
      conf.writeXml(out);
    }
  }
}
