package io.cairn.agent.session;

import io.cairn.protocol.v1.AgentHello;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The identity of this agent, and the addresses at which it looks for the leader.
 *
 * @param hello the first message of each session, without the cluster id
 * @param coordinators the configured addresses at which the coordinators accept sessions, as {@code
 *     host:port}; at least one
 * @param remembered further such addresses, which earlier runs of the agent have learnt
 * @param storeOwner returns the id of the cluster that owns the blob store, if that id is known;
 *     this supplier is called for each hello message
 */
public record SessionClientSettings(
    AgentHello hello,
    List<String> coordinators,
    List<String> remembered,
    Supplier<Optional<String>> storeOwner) {

  /** The version of the session's messages. The framing has a version of its own. */
  public static final int PROTOCOL_VERSION = 1;

  /** Creates settings for an agent that does not know who owns the blob store. */
  public SessionClientSettings(
      AgentHello hello, List<String> coordinators, List<String> remembered) {
    this(hello, coordinators, remembered, Optional::empty);
  }

  public SessionClientSettings {
    coordinators = List.copyOf(coordinators);
    remembered = List.copyOf(remembered);
    if (coordinators.isEmpty()) {
      throw new IllegalArgumentException("no coordinator address is configured");
    }
  }
}
