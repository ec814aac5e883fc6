package io.cairn.coordinator.replication.rpc;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.remoting.Connection;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.process.threads.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
class RaftRpcClientTest {
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final PingRequest PING = PingRequest.newBuilder().setSendTimestamp(1).build();

  private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
  private final RaftRpcClient client =
      new RaftRpcClient(new com.alipay.remoting.rpc.RpcClient(), nanos::get);

  @BeforeEach
  void start() {
    ProtobufMsgFactory.load();
    assertTrue(client.init(new RpcOptions()));
  }

  @AfterEach
  void stop() {
    client.shutdown();
  }

  @Test
  void whoCouldNotBeReachedIsNotWaitedForAgainForAMoment() throws Exception {
    Endpoint dead = new Endpoint("127.0.0.1", closedPort());
    Endpoint other = new Endpoint("127.0.0.1", closedPort());
    assertFalse(spared(dead));
    assertTrue(spared(dead));
    assertFalse(spared(other));
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(249));
    assertTrue(spared(dead));
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
    assertFalse(spared(dead));
  }

  /** Bolt's own attempts, with which it heals connections, are such. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void nobodyWaitsForAnAttemptToReachAMachineThatIsSilent() throws Exception {
    try (SilentPort port = new SilentPort()) {
      Endpoint silent = new Endpoint("127.0.0.1", port.number());
      FutureTask<Connection> attempt =
          new FutureTask<>(() -> client.getRpcClient().getConnection(silent.toString(), 600_000));
      var manager = (DefaultConnectionManager) client.getRpcClient().getConnectionManager();
      Daemons.of("attempt", attempt).start();
      while (manager.getConnPools().isEmpty() && !attempt.isDone()) {
        Thread.onSpinWait();
      }

      assertFalse(client.checkConnection(silent, true));
      assertThrows(RemotingException.class, () -> client.invokeSync(silent, PING, 10));
      assertThrows(
          RemotingException.class,
          () -> client.invokeAsync(silent, PING, (answer, failure) -> {}, TIMEOUT_MILLIS));
      assertFalse(attempt.isDone());
    }
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aCallThatFindsNoConnectionHasOneMade() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Endpoint there = new Endpoint("127.0.0.1", server.getLocalPort());
      assertThrows(
          RemotingException.class,
          () -> client.invokeAsync(there, PING, (answer, failure) -> {}, TIMEOUT_MILLIS));
      while (!client.checkConnection(there, false)) {
        Thread.onSpinWait();
      }
    }
  }

  /** A port whose queue of connections is full, so that the kernel answers no more. */
  private static final class SilentPort implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<Socket> queued = new ArrayList<>();

    SilentPort() throws IOException {
      assertThrows(SocketTimeoutException.class, this::fill);
    }

    private void fill() throws IOException {
      for (int i = 0; i < 100; i++) {
        queued.add(new Socket());
        queued.get(i).connect(server.getLocalSocketAddress(), 200);
      }
    }

    int number() {
      return server.getLocalPort();
    }

    @Override
    public void close() throws IOException {
      server.close();
      for (Socket socket : queued) {
        socket.close();
      }
    }
  }

  /** Whether a ping failed without an attempt. */
  private boolean spared(Endpoint endpoint) {
    RemotingException e =
        assertThrows(
            RemotingException.class, () -> client.invokeSync(endpoint, PING, TIMEOUT_MILLIS));
    return String.valueOf(e.getMessage()).endsWith("a moment ago");
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
