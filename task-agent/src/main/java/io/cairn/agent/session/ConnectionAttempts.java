package io.cairn.agent.session;

import io.cairn.protocol.v1.AgentHello;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a connection to each coordinator that {@link LeaderSearch} selects, to ask whether it is
 * the leader, and tracks these connections. Only the session's thread may use this class.
 */
final class ConnectionAttempts {
  private static final Logger log = LoggerFactory.getLogger(ConnectionAttempts.class);

  private final LeaderSearch search;
  private final Dialer dialer;
  private final Executor thread;
  private final LongSupplier millis;
  private final Map<String, CoordinatorLink> links = new HashMap<>();

  /** Creates an instance without connections. {@code millis} must be a monotonic clock. */
  ConnectionAttempts(LeaderSearch search, Dialer dialer, Executor thread, LongSupplier millis) {
    this.search = search;
    this.dialer = dialer;
    this.thread = thread;
    this.millis = millis;
  }

  /** Connects to each coordinator whose next attempt is due. */
  void dial(AgentHello hello, CoordinatorLink.Events events) {
    search.dial(millis.getAsLong()).forEach(address -> dial(address, hello, events));
  }

  private void dial(String address, AgentHello hello, CoordinatorLink.Events events) {
    CoordinatorLink before = links.remove(address);
    if (before != null) {
      before.drop();
      warn(address, "no answer; the coordinator may be waiting for a leader");
    }
    Optional<InetSocketAddress> target = CoordinatorMessages.target(address);
    if (target.isEmpty()) {
      log.warn("'{}' is not a valid coordinator address; expected host:port", address);
      search.refused(address, millis.getAsLong());
      return;
    }
    CoordinatorLink link = new CoordinatorLink(address, hello, thread, events);
    links.put(address, link);
    var unused =
        dialer
            .connect(target.get(), link)
            .whenComplete(
                (opened, failure) -> {
                  if (failure != null) {
                    link.notOpened(failure);
                  }
                });
  }

  /** Returns whether this link is still the current attempt to reach its coordinator. */
  boolean has(CoordinatorLink link) {
    return links.get(link.address) == link;
  }

  /** Stops tracking a link, because it has become the session. */
  void succeeded(CoordinatorLink link) {
    links.remove(link.address, link);
  }

  /** Closes a link, and schedules another attempt to reach its coordinator. */
  void failed(CoordinatorLink link, String reason) {
    link.drop();
    if (links.remove(link.address, link)) {
      log.debug("{}: {}", link.address, reason);
      search.failed(link.address, millis.getAsLong());
      if (links.values().stream().anyMatch(CoordinatorLink::hasOpened)) {
        search.slowDown(link.address, millis.getAsLong()); // The other one will name the leader.
      }
      warn(link.address, reason);
    }
  }

  void drop() {
    links.values().forEach(CoordinatorLink::drop);
    links.clear();
  }

  private void warn(String address, String reason) {
    long now = millis.getAsLong();
    if (search.isWarningDue(now)) {
      log.warn("{}; {}: {}", search.warning(now), address, reason);
    }
  }
}
