package io.cairn.coordinator.replication;

import com.alipay.remoting.serialization.SerializerManager;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.cairn.coordinator.replication.disk.LogOptions;

/**
 * Installs the process-wide settings of jraft and its network library Bolt, which keep them in
 * static tables. This must happen before the first node or connection is created.
 */
final class JraftGuards {
  private static boolean installed;

  private JraftGuards() {}

  /** Installs the settings, unless that has already been done. */
  static synchronized void install() {
    if (installed) {
      return;
    }
    LogOptions.install();
    // Bolt chooses the deserializer by a byte in the peer's message. Number 1 is Hessian, which can
    // instantiate any class. jraft's messages are protobuf and never need it.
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
