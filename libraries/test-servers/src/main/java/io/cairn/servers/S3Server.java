package io.cairn.servers;

import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs an S3 server with one bucket for tests. Clients reach the server through a proxy, which this
 * class runs on a loopback port. The proxy lets a test cut the clients' connections. The server
 * runs in its own network namespace, so this class works only on Linux.
 *
 * <p>This class is thread-safe. Closing it stops the server and discards its data.
 */
public final class S3Server implements Closeable {
  /** The name of the bucket. */
  public static final String BUCKET = "cairn";

  private static final int HEAP_MIB = 384;

  private final Path socket;
  private final ChildProcess process;
  private final ServerSocketChannel listener;
  private final Set<Relay> relays = ConcurrentHashMap.newKeySet();
  private volatile boolean cut;

  private S3Server(Path socket, ChildProcess process, ServerSocketChannel listener) {
    this.socket = socket;
    this.process = process;
    this.listener = listener;
  }

  /** Returns whether this machine allows creating a network namespace. */
  public static boolean possible() throws IOException, InterruptedException {
    return Launch.of(inNamespace("true")).run(ServerProcess.START_BOUND).succeeded();
  }

  /**
   * Starts the server and waits until it is ready.
   *
   * @param directory an existing directory for the log and for the Unix socket through which the
   *     proxy reaches the server. The directory's path should be short, because the length of a
   *     socket's path is limited.
   */
  public static S3Server start(Path directory) throws IOException {
    Path socket = directory.resolve("s3.socket");
    Jvm jvm =
        Jvm.plain()
            .quick(HEAP_MIB)
            .with(
                "-Dcom.adobe.testing.s3mock.store.initialBuckets=" + BUCKET,
                "-Dspring.main.sources=io.cairn.servers.AtomicWrites");
    Launch launch =
        ServerProcess.of(jvm, "S3ServerMain", List.of(socket.toString()))
            .through(inNamespace("exec \"$@\""));
    ChildProcess process = ServerProcess.start(launch, "s3", directory);
    try {
      ServerSocketChannel listener = ServerSocketChannel.open();
      listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      S3Server server = new S3Server(socket, process, listener);
      Thread thread = new Thread(server::serve, "s3-door");
      thread.setDaemon(true);
      thread.start();
      return server;
    } catch (IOException e) {
      process.close();
      throw e;
    }
  }

  private static List<String> inNamespace(String script) {
    List<String> command = new ArrayList<>(List.of("unshare", "--net"));
    if (!"root".equals(System.getProperty("user.name"))) {
      command.add("--map-root-user");
    }
    command.addAll(List.of("sh", "-c", "ip link set lo up && " + script, "sh"));
    return command;
  }

  private void serve() {
    try {
      while (true) {
        SocketChannel client = listener.accept();
        if (cut) {
          client.close();
          continue;
        }
        relays.removeIf(relay -> !relay.open());
        relays.add(Relay.join(client, SocketChannel.open(UnixDomainSocketAddress.of(socket))));
      }
    } catch (IOException closed) {
      return;
    }
  }

  /** Closes all connections, and closes each new one until {@link #mend} is called. */
  public void cut() throws IOException {
    cut = true;
    for (Relay relay : relays) {
      relay.close();
    }
  }

  /** Accepts connections again after {@link #cut}. */
  public void mend() {
    cut = false;
  }

  /** Returns the Hadoop properties that a client needs to connect to this server. */
  public Map<String, String> client() throws IOException {
    int port = ((InetSocketAddress) listener.getLocalAddress()).getPort();
    return Map.of(
        "fs.s3a.endpoint", "http://127.0.0.1:" + port,
        "fs.s3a.endpoint.region", "us-east-1",
        "fs.s3a.path.style.access", "true",
        "fs.s3a.connection.ssl.enabled", "false",
        "fs.s3a.access.key", "test",
        "fs.s3a.secret.key", "test");
  }

  @Override
  public void close() throws IOException {
    cut();
    listener.close();
    process.stop(ServerProcess.STOP_BOUND);
    Files.deleteIfExists(socket);
  }
}
