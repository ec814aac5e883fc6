package io.cairn.coordinator.replication.rpc;

import com.alipay.remoting.serialization.SerializerManager;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.cairn.coordinator.replication.disk.LogOptions;

/**
 * Installs the process-wide settings of jraft and of its network library Bolt. Both libraries keep
 * these settings in static tables. The settings must be installed before the first node or
 * connection is created.
 */
public final class JraftGuards {
  private static boolean installed;

  private JraftGuards() {}

  /** Installs the settings, unless that has already been done. */
  public static synchronized void install() {
    if (installed) {
      return;
    }
    LogOptions.install();
    // A byte in the peer's message tells Bolt which deserializer to use. The value 1 selects
    // Hessian, which can instantiate any class. jraft's messages are protobuf and never need
    // Hessian, so disable it.
    SerializerManager.addSerializer(RefusingSerializer.HESSIAN, new RefusingSerializer());
    if (!(RpcFactoryHelper.rpcFactory() instanceof RaftRpcClients)) {
      throw new IllegalStateException(
          "jraft loaded a connection factory that is not Cairn's and would not use TLS: "
              + RpcFactoryHelper.rpcFactory().getClass().getName());
    }
    // Check each frame's length, type and arrival time before Bolt decodes it.
    RaftProtocol.install();
    installed = true;
  }
}
