package io.cairn.cli.hdfs;

import io.cairn.process.ExitCode;
import io.cairn.process.ParentWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * The main class of a local cluster's HDFS process. It prints {@code ready hdfs://127.0.0.1:PORT},
 * and runs until it is killed.
 */
public final class EmbeddedHdfsMain {
  private EmbeddedHdfsMain() {}

  /**
   * Runs HDFS. The only argument is the directory for the namespace and the blocks.
   *
   * @throws InterruptedException if the main thread is interrupted; no code in Cairn interrupts it
   */
  public static void main(String[] args) throws InterruptedException {
    ParentWatch.startIfEnabled();
    if (args.length != 1) {
      System.err.println("usage: EmbeddedHdfsMain DIRECTORY");
      System.exit(ExitCode.USAGE);
    }
    try {
      EmbeddedHdfs hdfs = EmbeddedHdfs.start(Path.of(args[0]));
      System.out.println("ready hdfs://127.0.0.1:" + hdfs.port());
      new CountDownLatch(1).await();
    } catch (IOException e) {
      // The exception's class is printed too, because the message alone can be unclear. For
      // example, if a shell command that Hadoop needs is missing, the message has only an exit
      // code.
      System.err.println("HDFS did not start in " + args[0] + ": " + e);
      // Halt the JVM. One of the two servers may have started, and its non-daemon threads would
      // keep the JVM alive.
      Runtime.getRuntime().halt(ExitCode.FAILED);
    }
  }
}
