package io.cairn.agent.session;

import io.cairn.process.HostPort;
import io.cairn.protocol.v1.CoordinatorMessage;
import io.cairn.protocol.v1.Member;
import io.cairn.protocol.v1.Refused;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Extracts values and error texts from a coordinator's messages. It has no side effects. */
final class CoordinatorMessages {
  private CoordinatorMessages() {}

  /** Returns the Raft term in a message, or 0 if the message has none. */
  static long termOf(CoordinatorMessage message) {
    return switch (message.getMessageCase()) {
      case DEPLOY -> message.getDeploy().getTerm();
      case VIEW -> message.getView().getTerm();
      case FOLLOW -> message.getFollow().getTerm();
      case CONFIRMED -> message.getConfirmed().getTerm();
      case HEARTBEAT_REPLY -> message.getHeartbeatReply().getTerm();
      default -> 0;
    };
  }

  /**
   * Returns a human-readable text that explains why the coordinator has refused this agent
   * permanently.
   */
  static String refusal(String address, Refused refused) {
    String why =
        switch (refused.getCode()) {
          case CODE_FENCED -> "a newer process is running with the same agent id (fenced). ";
          case CODE_OTHER_CLUSTER -> "the agent belongs to another cluster. ";
          default -> "the coordinator does not support the agent's protocol version. ";
        };
    return address + " refused this agent: " + why + refused.getDetail();
  }

  /** Returns the addresses at which the cluster's members accept sessions. */
  static List<String> sessionAddresses(List<Member> members) {
    return members.stream().map(Member::getSessionAddress).filter(a -> !a.isEmpty()).toList();
  }

  /** Parses an address of the form {@code host:port}. Returns nothing if it is malformed. */
  static Optional<InetSocketAddress> target(String address) {
    try {
      HostPort parsed = HostPort.parse(address);
      return Optional.of(InetSocketAddress.createUnresolved(parsed.host(), parsed.port()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns the error text for an agent and a coordinator that belong to different clusters. */
  static String otherCluster(String address, String theirs, String ours) {
    return address
        + " leads the cluster "
        + theirs
        + ", but this agent belongs to "
        + ours
        + "; give the agent another data directory, or configure the right coordinators";
  }
}
