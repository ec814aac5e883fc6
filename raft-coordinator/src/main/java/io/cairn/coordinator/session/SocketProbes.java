package io.cairn.coordinator.session;

import io.cairn.coordinator.replication.election.LeaderWatch.ProbeResult;
import io.cairn.coordinator.replication.election.PortProber;
import io.cairn.process.threads.Daemons;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Probes ports with real connections, on threads of its own. This class is thread-safe. */
final class SocketProbes implements PortProbes, AutoCloseable {
  /**
   * The timeout of one probe. A port that is open or closed answers within a round trip, even on a
   * busy machine.
   */
  private static final int TIMEOUT_MILLIS = 500;

  /**
   * The number of probes that run at once. It matters only for ports that do not answer, as behind
   * a firewall. Probes of 1,000 such agents take a minute. Meanwhile, only the heartbeat timeout
   * detects a lost agent.
   */
  private static final int THREADS = 8;

  private static final int MAX_WAITING = 2 * Sessions.MAX_CONNECTIONS;

  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(
          THREADS, Daemons.named("agent-probe"), new ThreadPoolExecutor.DiscardPolicy());

  @Override
  public void probe(String host, int port, long delayMillis, Consumer<ProbeResult> result) {
    if (threads.getQueue().size() < MAX_WAITING) {
      var unused =
          threads.schedule(
              () -> result.accept(PortProber.probe(host, port, TIMEOUT_MILLIS)),
              delayMillis,
              TimeUnit.MILLISECONDS);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
