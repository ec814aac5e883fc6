package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.coordinator.replication.Membership;
import io.cairn.process.HostPort;

/** Converts between {@link HostPort} and jraft's address types. */
public final class JraftAddresses {
  private JraftAddresses() {}

  public static PeerId peer(HostPort raft) {
    return new PeerId(endpoint(raft), 0);
  }

  /**
   * Converts an address. An IPv6 host gets brackets, because jraft and its network library Bolt
   * format the endpoint as text and parse it again.
   */
  public static Endpoint endpoint(HostPort raft) {
    String host = raft.host();
    return new Endpoint(host.indexOf(':') < 0 ? host : "[" + host + "]", raft.port());
  }

  public static HostPort address(PeerId peer) {
    return address(peer.getEndpoint());
  }

  static HostPort address(Endpoint endpoint) {
    String host = endpoint.getIp();
    return new HostPort(
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host, endpoint.getPort());
  }

  public static Configuration configuration(Membership membership) {
    Configuration conf = new Configuration();
    membership.members().forEach(member -> conf.addPeer(peer(member.raft())));
    return conf;
  }
}
