package io.cairn.servers;

import com.adobe.testing.s3mock.S3MockApplication;
import io.cairn.process.ParentWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * The main class of the process that {@link S3Server} starts. It runs Adobe's S3Mock. Because
 * S3Mock listens on all addresses, the process is confined to a network namespace that has only a
 * loopback device. Connections from outside the namespace arrive through a Unix socket, whose path
 * is the only argument.
 */
final class S3ServerMain {
  /** S3Mock's default HTTP port. */
  private static final int PORT = 9090;

  private S3ServerMain() {}

  public static void main(String[] args) throws IOException {
    ParentWatch.startIfEnabled();
    S3MockApplication.main(new String[0]);
    ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    listener.bind(UnixDomainSocketAddress.of(Path.of(args[0])));
    ServerProcess.ready("");
    while (true) {
      SocketChannel outside = listener.accept();
      Relay.join(
          outside,
          SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT)));
    }
  }
}
