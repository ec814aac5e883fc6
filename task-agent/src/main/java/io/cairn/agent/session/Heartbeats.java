package io.cairn.agent.session;

import io.cairn.agent.Stacks;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.OwnProbes;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the heartbeats of the agent's session with the leading coordinator. They renew the agent's
 * lease; when the lease expires, the leader considers the agent lost. Normally the session's thread
 * builds and sends each one. If that thread is late, another thread calls {@link #repeat}, which
 * sends the last heartbeat again. So the agent does not lose its lease just because a slow disk or
 * a burst of work delays one thread.
 *
 * <p>Repeating stops after 30 seconds, and the stack of the session's thread is logged. An agent
 * whose thread is stuck can take no part in checkpoints, so its jobs should move elsewhere.
 *
 * <p>This class is thread-safe and never blocks.
 */
final class Heartbeats {
  private static final Logger log = LoggerFactory.getLogger(Heartbeats.class);

  /**
   * How long heartbeats are repeated. If a stalled disk recovers at all, it does so within this
   * time.
   */
  static final long STUCK_MILLIS = 30_000;

  private final LongSupplier millis;
  private @Nullable Last last;
  private long sequence;
  private long sentMillis;

  /** The number of repeats since the session's thread last sent a heartbeat itself. */
  private long repeated;

  private record Last(
      Consumer<AgentMessage> leader, AgentHeartbeat heartbeat, long everyMillis, Thread session) {}

  /** Creates an instance without a session. {@code millis} must be a monotonic clock. */
  Heartbeats(LongSupplier millis) {
    this.millis = millis;
  }

  /** Sends a heartbeat, and keeps it for {@link #repeat}. Call it on the session's thread. */
  synchronized void send(
      Consumer<AgentMessage> leader, AgentHeartbeat heartbeat, long everyMillis) {
    // A repeated heartbeat omits log lines, samples and answers, because those must be sent only
    // once. It also omits the tasks' activity, which would be stale.
    AgentHeartbeat again =
        heartbeat.toBuilder()
            .clearLines()
            .clearActivity()
            .clearPlans()
            .clearTaps()
            .clearKeys()
            .clearClientAnswers()
            .build();
    last = new Last(leader, again, everyMillis, Thread.currentThread());
    repeated = 0;
    send(leader, heartbeat);
  }

  /** Returns the number of the last heartbeat. */
  synchronized long sequence() {
    return sequence;
  }

  /** Stops repeating, because the session has ended. */
  synchronized void end() {
    last = null;
  }

  /**
   * Sends the last heartbeat again if the next one is overdue, with fresh results of the probes.
   */
  synchronized void repeat(Supplier<OwnProbes> probes) {
    Last known = last;
    if (known == null || millis.getAsLong() - sentMillis < known.everyMillis * 3 / 2) {
      return;
    }
    // Limit the number of repeats instead of the elapsed time, so that a pause of the whole process
    // does not look like a stuck thread.
    long most = Math.max(1, STUCK_MILLIS / known.everyMillis);
    if (repeated < most) {
      repeated++;
      send(known.leader, known.heartbeat.toBuilder().setProbes(probes.get()).build());
    } else if (repeated == most) {
      repeated++;
      log.error(
          "the agent's thread has done nothing for {} s; no more heartbeats are sent, so that its"
              + " jobs can move to other agents: {}",
          STUCK_MILLIS / 1_000,
          Stacks.inFull(known.session));
    }
  }

  private void send(Consumer<AgentMessage> leader, AgentHeartbeat heartbeat) {
    sentMillis = millis.getAsLong();
    sequence++;
    AgentHeartbeat numbered = heartbeat.toBuilder().setSequence(sequence).build();
    leader.accept(AgentMessage.newBuilder().setHeartbeat(numbered).build());
  }
}
