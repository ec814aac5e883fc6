package io.cairn.cli.hdfs;

import io.cairn.storage.blob.HadoopUser;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.server.common.HdfsServerConstants.StartupOption;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.namenode.NameNode;
import org.apache.hadoop.metrics2.lib.DefaultMetricsSystem;

/**
 * Runs Hadoop's NameNode and one DataNode in this process, on free ports of the loopback interface.
 * This HDFS is meant for trying Cairn on one machine, and has neither redundancy nor security.
 *
 * <p>An instance belongs to the thread that started it. Other threads may call only {@link #close}.
 */
public final class EmbeddedHdfs implements Closeable {
  /** The DataNode registers within a second, unless the machine is overloaded. */
  private static final long REGISTRATION_MINUTES = 10;

  private final NameNode nameNode;
  private final DataNode dataNode;

  private EmbeddedHdfs(NameNode nameNode, DataNode dataNode) {
    this.nameNode = nameNode;
    this.dataNode = dataNode;
  }

  /**
   * Starts both servers, and returns when files can be written.
   *
   * @param dir the directory for the namespace and the blocks. If it has no namespace yet, HDFS is
   *     formatted first.
   * @throws IOException if a server does not start; no server is left running
   */
  public static EmbeddedHdfs start(Path dir) throws IOException {
    HadoopUser.ensure();
    Path names = dir.resolve("names");
    // Without this mode, the two servers' metrics would clash, because they have the same names.
    DefaultMetricsSystem.setMiniClusterMode(true);
    Configuration conf = settings(dir);
    if (!Files.exists(names.resolve("current"))) {
      Files.createDirectories(names);
      StartupOption.FORMAT.setClusterId("cairn");
      NameNode.format(conf);
    }
    NameNode nameNode = new NameNode(conf);
    try {
      conf.set("fs.defaultFS", "hdfs://127.0.0.1:" + nameNode.getNameNodeAddress().getPort());
      DataNode dataNode = DataNode.instantiateDataNode(new String[0], conf);
      if (dataNode == null) {
        throw new IOException("the DataNode refused its settings");
      }
      dataNode.runDatanodeDaemon();
      EmbeddedHdfs hdfs = new EmbeddedHdfs(nameNode, dataNode);
      hdfs.awaitWritable();
      return hdfs;
    } catch (IOException | RuntimeException e) {
      nameNode.stop();
      throw e;
    }
  }

  /** Returns the NameNode's port, as in {@code hdfs://127.0.0.1:PORT}. */
  public int port() {
    return nameNode.getNameNodeAddress().getPort();
  }

  @Override
  public void close() {
    dataNode.shutdown();
    nameNode.stop();
    nameNode.join();
  }

  /**
   * Waits until the DataNode has registered and reported its disks. Before that, the NameNode
   * accepts a new file but cannot place its blocks.
   */
  private void awaitWritable() throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(REGISTRATION_MINUTES);
    while (nameNode.isInSafeMode() || nameNode.getNamesystem().getCapacityTotal() == 0) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("no DataNode registered within " + REGISTRATION_MINUTES + " min");
      }
      try {
        Thread.sleep(20);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while HDFS started", e);
      }
    }
  }

  private static Configuration settings(Path dir) {
    Configuration conf = new Configuration();
    String any = "127.0.0.1:0";
    conf.set("fs.defaultFS", "hdfs://" + any);
    conf.set("hadoop.tmp.dir", dir.resolve("tmp").toString());
    conf.set("dfs.namenode.name.dir", dir.resolve("names").toUri().toString());
    conf.set("dfs.datanode.data.dir", dir.resolve("blocks").toUri().toString());
    conf.set("dfs.namenode.http-address", any);
    conf.set("dfs.datanode.address", any);
    conf.set("dfs.datanode.http.address", any);
    conf.set("dfs.datanode.ipc.address", any);
    conf.set("dfs.replication", "1");
    conf.set("dfs.permissions.enabled", "false");
    conf.set("dfs.namenode.safemode.extension", "0");
    conf.set("dfs.namenode.safemode.min.datanodes", "0");
    conf.set("dfs.heartbeat.interval", "1");
    conf.set("dfs.namenode.handler.count", "8");
    conf.set("dfs.namenode.decommission.interval", "60");
    conf.set("dfs.datanode.handler.count", "4");
    conf.set("dfs.namenode.edits.noeditlogchannelflush", "true");
    return conf;
  }
}
