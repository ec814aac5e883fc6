package io.cairn.cli.hdfs;

import io.cairn.process.Daemons;
import io.cairn.process.JavaOptions;
import io.cairn.process.ParentWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A process that runs {@link HdfsServerMain}. Its words go to a log file of its name. Ends with
 * this one. Of one thread.
 */
public final class HdfsProcess {
  private final String what;
  private final Process process;
  private final Path log;
  private final CountDownLatch ready = new CountDownLatch(1);
  private volatile boolean serving;

  private HdfsProcess(String what, Process process, Path log) {
    this.what = what;
    this.process = process;
    this.log = log;
  }

  /**
   * Starts it.
   *
   * @param what {@code format}, {@code namenode} or {@code datanode}
   * @param conf Hadoop configuration file
   * @param directory of the log
   */
  public static HdfsProcess start(String what, Path conf, Path directory) throws IOException {
    Path log = directory.resolve(what + ".log");
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JavaOptions.ofEveryProcess());
    command.addAll(
        List.of(
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-Dcairn.log.others=WARN",
            "-D" + ParentWatch.PROPERTY + "=" + ParentWatch.STDIN,
            "-cp",
            System.getProperty("java.class.path"),
            HdfsServerMain.class.getName(),
            what,
            conf.toString()));
    Process started =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    HdfsProcess process = new HdfsProcess(what, started, log);
    Daemons.of("hdfs-" + what + "-output", process::readOutput).start();
    return process;
  }

  /** Returns when it serves; if it does not, it is ended. */
  public void awaitReady(Duration bound) throws IOException, InterruptedException {
    if (!ready.await(bound.toMillis(), TimeUnit.MILLISECONDS) || !serving) {
      kill();
      throw new IOException("the " + what + " did not start; see " + log);
    }
  }

  /** Returns when it has done its work and ended. */
  public void awaitEnd(Duration bound) throws IOException, InterruptedException {
    if (!process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS) || process.exitValue() != 0) {
      kill();
      throw new IOException(what + " failed; see " + log);
    }
  }

  void signal(String name) throws IOException, InterruptedException {
    String pid = Long.toString(process.pid());
    int code = new ProcessBuilder("kill", "-" + name, pid).start().waitFor();
    if (code != 0) {
      throw new IOException("cannot send " + name + " to the " + what + ", process " + pid);
    }
  }

  long pid() {
    return process.pid();
  }

  /** SIGKILL; returns when it is gone. */
  public void kill() {
    process.destroyForcibly();
    try {
      process.waitFor(10, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void readOutput() {
    try (BufferedReader out =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        if (line.equals("ready")) {
          serving = true;
          ready.countDown();
        }
      }
    } catch (IOException ended) {
      // The process is gone; whoever waits is told below.
    }
    ready.countDown();
  }
}
