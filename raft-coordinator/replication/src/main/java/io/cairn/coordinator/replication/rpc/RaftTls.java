package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.ExtendedNettyChannelHandler;
import io.cairn.protocol.channel.Complaints;
import io.cairn.protocol.channel.TlsEngines;
import io.cairn.protocol.channel.TlsGate;
import io.netty.channel.ChannelHandler;
import java.util.List;
import java.util.function.Supplier;

/**
 * Adds TLS to Raft connections through the extension point of Bolt, jraft's network library. Bolt's
 * own TLS support is not used, because it does not verify host names, accepts every protocol
 * version and rereads its key store for each connection. This class is thread-safe.
 */
final class RaftTls implements ExtendedNettyChannelHandler {
  private final Supplier<List<ChannelHandler>> before;

  private RaftTls(Supplier<List<ChannelHandler>> before) {
    this.before = before;
  }

  /** Returns the extension for incoming connections. */
  static RaftTls accepting(TlsEngines engines) {
    Complaints complaints = new Complaints(System::nanoTime);
    return new RaftTls(() -> TlsGate.accepting(engines, complaints));
  }

  /** Returns the extension for outgoing connections. */
  static RaftTls connecting(TlsEngines engines) {
    Complaints complaints = new Complaints(System::nanoTime);
    return new RaftTls(() -> List.of(TlsGate.connecting(engines, complaints)));
  }

  /** Returns new TLS handlers. Bolt calls this for each connection. */
  @Override
  public List<ChannelHandler> frontChannelHandlers() {
    return before.get();
  }

  @Override
  public List<ChannelHandler> backChannelHandlers() {
    return List.of();
  }
}
