package io.cairn.cli.hdfs;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Signal;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;

/**
 * Runs Hadoop's NameNode and one DataNode in separate processes on fixed loopback ports, so that
 * each can be killed, paused and restarted. Tests and benchmarks use this class. The replication
 * factor is 1.
 *
 * <p>Only one thread may use an instance. The servers end when this process ends.
 */
public final class HdfsServers implements HdfsProcesses {
  private static final Duration START_BOUND = Duration.ofSeconds(90);

  /** Identifies one of the two servers. */
  public enum Role {
    NAMENODE,
    DATANODE;

    static Role of(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Path directory;
  private final Path conf;
  private final URI uri;
  private final Map<Role, ChildProcess> processes = new EnumMap<>(Role.class);

  private HdfsServers(Path directory, Path conf, URI uri) {
    this.directory = directory;
    this.conf = conf;
    this.uri = uri;
  }

  /**
   * Formats the file system, starts both servers, and returns when files can be written.
   *
   * @param directory a new directory for the namespace, the blocks and the logs
   * @param settings Hadoop properties that override the servers' default settings
   * @throws IOException if a server does not start; no server is left running
   */
  public static HdfsServers start(Path directory, Map<String, String> settings)
      throws IOException, InterruptedException {
    Files.createDirectories(directory.resolve("names"));
    List<Integer> ports = FreePorts.find(5);
    Configuration own = HdfsServerSettings.of(directory, ports);
    settings.forEach(own::set);
    Path conf = directory.resolve("servers.xml");
    try (OutputStream out = Files.newOutputStream(conf)) {
      own.writeXml(out);
    }
    HdfsServers servers =
        new HdfsServers(directory, conf, URI.create("hdfs://127.0.0.1:" + ports.get(0)));
    try {
      launch("format", conf, directory).awaitSuccess(START_BOUND);
      servers.start(Role.NAMENODE);
      servers.start(Role.DATANODE);
      servers.awaitWritable();
      return servers;
    } catch (IOException | InterruptedException | RuntimeException e) {
      servers.close();
      throw e;
    }
  }

  /**
   * Starts a process that runs {@link HdfsServerMain}, and returns without waiting for it.
   *
   * @param what the action of {@link HdfsServerMain}
   * @param conf the Hadoop configuration file
   * @param directory the directory for the process's log
   */
  static ChildProcess launch(String what, Path conf, Path directory, String... options)
      throws IOException {
    return Jvm.ofCairn()
        .with("-Xmx512m", "-XX:+UseSerialGC", "-Dcairn.log.others=WARN")
        .with(options)
        .launch(HdfsServerMain.class, what, conf.toString())
        .inOwnSession()
        .start(what, directory.resolve(what + ".log"));
  }

  /** Returns the root of the file system, {@code hdfs://127.0.0.1:PORT}. */
  @Override
  public URI uri() {
    return uri;
  }

  /** Starts a server that is not running, and returns when it reports that it is ready. */
  public void start(Role role) throws IOException, InterruptedException {
    ChildProcess process = launch(role.word(), conf, directory);
    processes.put(role, process);
    process.awaitReady(START_BOUND);
  }

  @Override
  public void start(String server) throws IOException, InterruptedException {
    start(Role.of(server));
  }

  @Override
  public void kill(String server) throws InterruptedException {
    kill(Role.of(server));
  }

  /** Kills a server with SIGKILL, and waits until its process has ended. */
  public void kill(Role role) throws InterruptedException {
    ChildProcess process = processes.remove(role);
    if (process != null) {
      process.kill();
    }
  }

  /** Pauses a server with SIGSTOP. Its ports stay open, but it does not respond. */
  public void pause(Role role) throws IOException, InterruptedException {
    signal(role, Signal.STOP);
  }

  /** Resumes a paused server with SIGCONT. */
  public void resume(Role role) throws IOException, InterruptedException {
    signal(role, Signal.CONT);
  }

  /** Returns the process id of a server, or 0 if the server is not running. */
  public long pid(Role role) {
    ChildProcess process = processes.get(role);
    return process == null ? 0 : process.pid();
  }

  @Override
  public long pid(String server) {
    return pid(Role.of(server));
  }

  private void signal(Role role, Signal signal) throws IOException, InterruptedException {
    ChildProcess process = processes.get(role);
    if (process == null) {
      throw new IllegalStateException("the " + role.word() + " does not run");
    }
    process.signal(signal);
  }

  @Override
  public void close() {
    processes.values().forEach(ChildProcess::kill);
    processes.clear();
  }
}
