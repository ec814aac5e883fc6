package io.cairn.servers;

import io.cairn.process.FreePorts;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.Signal;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a Kafka broker for tests, in its own process on a loopback port. A test can kill the broker
 * and restart it with the same data. This class is not thread-safe.
 */
public final class KafkaServer implements Closeable {
  /**
   * The password with which the user {@code cairn} logs in at {@link #securedAddress}. It is also
   * the password of the key store that {@link #keys} returns.
   */
  public static final String PASSWORD = "for-tests";

  private static final int HEAP_MIB = 400;

  private final Path directory;
  private final int port;
  private final int controllerPort;
  private final int securedPort;
  private final Map<String, String> settings;
  private ChildProcess process;

  private KafkaServer(Path directory, List<Integer> ports, Map<String, String> settings)
      throws IOException {
    this.directory = directory;
    this.settings = Map.copyOf(settings);
    this.port = ports.get(0);
    this.controllerPort = ports.get(1);
    this.securedPort = ports.get(2);
    this.process = run();
  }

  /**
   * Starts a broker and waits until it is ready, which takes about ten seconds.
   *
   * @param directory an existing directory for the broker's data and log
   */
  public static KafkaServer start(Path directory) throws IOException {
    return start(directory, Map.of());
  }

  /**
   * Starts a broker with settings that add to or override the defaults.
   *
   * @param directory an existing directory for the broker's data and log
   */
  public static KafkaServer start(Path directory, Map<String, String> settings) throws IOException {
    return new KafkaServer(directory, FreePorts.find(3), settings);
  }

  /** Starts a broker with one more listener behind each gateway, whose clients stay with it. */
  public static KafkaServer startBehind(Path directory, List<Gateway> gateways) throws IOException {
    Map<String, String> settings = new HashMap<>(Map.of("num.network.threads", "1"));
    for (Gateway gateway : gateways) {
      String listener = ",GATEWAY" + gateway.serverPort();
      settings.merge(
          "listeners", listener + "://127.0.0.1:" + gateway.serverPort(), String::concat);
      settings.merge("advertised.listeners", listener + "://" + gateway.address(), String::concat);
      settings.merge("listener.security.protocol.map", listener + ":PLAINTEXT", String::concat);
    }
    return start(directory, settings);
  }

  /**
   * Starts another broker in the same cluster. The new broker is not a controller, so the first
   * broker remains the only one.
   *
   * @param directory an existing directory for the new broker's data and log
   * @param nodeId the new broker's id, which must be 2 or more
   */
  public KafkaServer addBroker(Path directory, int nodeId) throws IOException {
    List<Integer> free = FreePorts.find(2);
    Map<String, String> own = new HashMap<>(settings);
    own.put("node.id", "" + nodeId);
    return new KafkaServer(directory, List.of(free.get(0), controllerPort, free.get(1)), own);
  }

  private ChildProcess run() throws IOException {
    Path data = Files.createDirectories(data());
    List<String> arguments = new ArrayList<>();
    arguments.addAll(
        List.of(
            data.toString(), "" + port, "" + controllerPort, "" + securedPort, keys().toString()));
    settings.forEach((name, value) -> arguments.add(name + "=" + value));
    if (!Files.exists(keys())) {
      makeKeys();
    }
    Launch launch = ServerProcess.of(Jvm.plain().quick(HEAP_MIB), "KafkaServerMain", arguments);
    return ServerProcess.start(launch, "kafka", directory);
  }

  private void makeKeys() throws IOException {
    List<String> command = new ArrayList<>(List.of(Jvm.tool("keytool")));
    Jvm.quickStart(HEAP_MIB).forEach(option -> command.add("-J" + option));
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=kafka"));
    command.addAll(List.of("-ext", "san=ip:127.0.0.1"));
    command.addAll(List.of("-keystore", keys().toString(), "-storepass", PASSWORD));
    Launch.of(command)
        .startUnread("keytool", directory.resolve("keytool.log"))
        .awaitSuccess(ServerProcess.START_BOUND);
  }

  /** Returns the address to use as {@code bootstrap.servers}. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  /** Returns the address for clients that use TLS and log in with SCRAM-SHA-512. */
  public String securedAddress() {
    return "127.0.0.1:" + securedPort;
  }

  /** Returns the key store with the broker's certificate, which TLS clients must trust. */
  public Path keys() {
    return directory.resolve("kafka.p12");
  }

  /** Returns the jar of the client that has the broker's version. */
  public static Path clientJar() throws IOException {
    return Arrays.stream(ServerProcess.classPath().split(File.pathSeparator, -1))
        .map(Path::of)
        .filter(jar -> String.valueOf(jar.getFileName()).startsWith("kafka-clients-"))
        .findFirst()
        .orElseThrow();
  }

  private Path data() {
    return directory.resolve("kafka-data");
  }

  /**
   * Returns the file with the oldest messages of a partition. A test may change the file while the
   * broker is down.
   */
  public Path firstSegment(String topic, int partition) {
    return data().resolve(topic + "-" + partition).resolve("0".repeat(20) + ".log");
  }

  /** Kills the broker with SIGKILL. */
  public void kill() throws InterruptedException {
    process.kill();
  }

  /** Starts the broker again at the same address. */
  public void restart() throws IOException {
    process = run();
  }

  /** Suspends the broker's process until {@link #thaw} is called. */
  public void freeze() throws IOException, InterruptedException {
    process.signal(Signal.STOP);
  }

  /** Resumes the suspended broker. */
  public void thaw() throws IOException, InterruptedException {
    process.signal(Signal.CONT);
  }

  @Override
  public void close() throws IOException {
    process.stop(ServerProcess.STOP_BOUND);
  }
}
