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
 * Adobe's S3 server in a network namespace that has a loopback device only, as it listens on every
 * address; whoever is outside comes through a socket in the file system. Arguments: that socket.
 */
final class S3ServerMain {
  /** The server's own default for HTTP. */
  private static final int PORT = 9090;

  private S3ServerMain() {}

  public static void main(String[] args) throws IOException {
    ParentWatch.startIfEnabled();
    S3MockApplication.main(new String[0]);
    ServerSocketChannel door = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    door.bind(UnixDomainSocketAddress.of(Path.of(args[0])));
    ServerProcess.ready("");
    while (true) {
      SocketChannel outside = door.accept();
      Relay.join(
          outside,
          SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT)));
    }
  }
}
