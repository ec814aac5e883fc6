package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.config.BoltClientOption;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.util.SPI;
import io.cairn.protocol.channel.TlsEngines;

/**
 * Makes jraft use {@link RaftRpcClient}, with TLS if the node's options ask for it. jraft finds
 * this factory through {@code META-INF/services} and prefers it to its default one. This class is
 * thread-safe.
 */
@SPI(priority = 1)
public final class RaftRpcClients extends BoltRaftRpcFactory {

  @Override
  public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
    RaftRpcClient client =
        new RaftRpcClient(new com.alipay.remoting.rpc.RpcClient(), System::nanoTime);
    if (helper != null) {
      helper.config(client);
    }
    return client;
  }

  @Override
  public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
    if (options instanceof ReplicaOptions known && known.tls().isPresent()) {
      TlsEngines engines = known.tls().get();
      return client -> secure(client, engines);
    }
    return super.defaultJRaftClientConfigHelper(options);
  }

  private static void secure(RpcClient client, TlsEngines engines) {
    if (!(client instanceof RaftRpcClient known)) {
      throw new IllegalStateException("jraft's client was not created by this factory: " + client);
    }
    known
        .getRpcClient()
        .option(BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER, RaftTls.connecting(engines));
  }
}
