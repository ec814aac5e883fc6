package io.cairn.coordinator.session;

import io.cairn.coordinator.state.value.AgentId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Goes through the lists in the heartbeats of one session, and skips each entry that cannot be
 * used. Entries are log lines, metrics, hints and answers, any of which may also be lost with a
 * connection. Ending the session for one would cost all others, and would delay the acks of every
 * job on the agent.
 *
 * <p>Only the single thread that runs all sessions may use this class.
 */
final class HeartbeatEntries {
  private static final Logger log = LoggerFactory.getLogger(HeartbeatEntries.class);

  private final AgentId agent;

  /** The kinds of entries that have had their warning. The next heartbeat may repeat an entry. */
  private final Set<Class<?>> warned = new HashSet<>();

  HeartbeatEntries(AgentId agent) {
    this.agent = agent;
  }

  /** Passes each entry to an action, which must not change the state of the session. */
  <T> void each(List<T> entries, Consumer<T> action) {
    for (T entry : entries) {
      try {
        action.accept(entry);
      } catch (RuntimeException unusable) {
        if (warned.add(entry.getClass())) {
          log.warn(
              "agent {} has sent a {} that cannot be used; such entries are skipped: {}",
              agent,
              entry.getClass().getSimpleName(),
              unusable.toString());
        }
      }
    }
  }
}
