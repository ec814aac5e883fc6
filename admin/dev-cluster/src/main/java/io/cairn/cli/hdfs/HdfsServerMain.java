package io.cairn.cli.hdfs;

import io.cairn.process.ExitCode;
import io.cairn.process.ParentWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hdfs.qjournal.server.JournalNode;
import org.apache.hadoop.hdfs.server.common.HdfsServerConstants.StartupOption;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.datanode.DataNodeFaultInjector;
import org.apache.hadoop.hdfs.server.namenode.NameNode;

/**
 * The main class that runs one HDFS server in its own process, so that a test can kill or pause
 * that server alone. It prints {@code ready}, and runs until it is killed.
 */
public final class HdfsServerMain {
  /** The property that names a file. While that exists, a DataNode writes each packet slowly. */
  static final String SLOW_WHILE = "cairn.datanode.slow-while";

  /** This is too short for any timeout of a client. */
  private static final Duration SLOW_WRITE = Duration.ofSeconds(3);

  private HdfsServerMain() {}

  /**
   * Runs the server. The two arguments are the action ({@code format}, {@code journalnode}, {@code
   * namenode} or {@code datanode}) and a Hadoop configuration file.
   *
   * @throws InterruptedException if the main thread is interrupted; no code in Cairn interrupts it
   */
  public static void main(String[] args) throws InterruptedException {
    ParentWatch.startIfEnabled();
    if (args.length != 2) {
      System.err.println("usage: HdfsServerMain format|journalnode|namenode|datanode FILE");
      System.exit(ExitCode.USAGE);
    }
    Configuration conf = new Configuration();
    conf.addResource(new org.apache.hadoop.fs.Path(Path.of(args[1]).toUri()));
    try {
      if (!run(args[0], conf)) {
        System.exit(ExitCode.OK);
      }
      System.out.println("ready");
      new CountDownLatch(1).await();
    } catch (IOException e) {
      System.err.println("the " + args[0] + " of " + args[1] + " did not start: " + e);
      // Halt the JVM. A partly started server may have non-daemon threads, which would keep the JVM
      // alive.
      Runtime.getRuntime().halt(ExitCode.FAILED);
    }
  }

  /** Performs the action, and returns whether it started a server that keeps running. */
  private static boolean run(String what, Configuration conf) throws IOException {
    switch (what) {
      case "format" -> {
        StartupOption.FORMAT.setClusterId("cairn");
        NameNode.format(conf);
        return false;
      }
      case "namenode" -> NameNode.createNameNode(new String[0], conf);
      case "journalnode" -> {
        JournalNode journal = new JournalNode();
        journal.setConf(conf);
        journal.start();
      }
      case "datanode" -> {
        if (conf.get(SLOW_WHILE) != null) {
          slowDownWhile(Path.of(conf.get(SLOW_WHILE)));
        }
        DataNode dataNode = DataNode.instantiateDataNode(new String[0], conf);
        if (dataNode == null) {
          throw new IOException("the DataNode refused its settings");
        }
        dataNode.runDatanodeDaemon();
      }
      default -> throw new IOException("no such server: " + what);
    }
    return true;
  }

  private static void slowDownWhile(Path file) {
    DataNodeFaultInjector.set(
        new DataNodeFaultInjector() {
          @Override
          public void delayWriteToDisk() {
            if (Files.exists(file)) {
              LockSupport.parkNanos(SLOW_WRITE.toNanos());
            }
          }
        });
  }
}
