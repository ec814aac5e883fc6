package io.cairn.agent.session;

import io.cairn.agent.Stacks;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The heartbeats of a session. Its thread sends them, with what there is to say; while that is
 * late, {@link #repeat} says the last one again, on another thread. So tasks that run well are not
 * lost because a slow disk or much work holds one thread up.
 *
 * <p>Not for ever: an agent whose thread does nothing any more takes no barrier and confirms no
 * checkpoint, and its jobs are better off elsewhere. Then it falls silent, and says where that
 * thread is. Thread-safe; never waits.
 */
final class Heartbeats {
  private static final Logger log = LoggerFactory.getLogger(Heartbeats.class);

  /** Disks that stall, and come back, do so within that. */
  static final long STUCK_MILLIS = 30_000;

  private final LongSupplier millis;
  private @Nullable Last last;
  private long sequence;
  private long sentMillis;

  /** Since the session's thread has sent one itself. */
  private long repeated;

  private record Last(
      Consumer<AgentMessage> leader, AgentHeartbeat heartbeat, long everyMillis, Thread session) {}

  /** {@code millis}: of a monotonic clock. */
  Heartbeats(LongSupplier millis) {
    this.millis = millis;
  }

  /** Sends one, which is the last until the next. On the session's thread. */
  synchronized void send(
      Consumer<AgentMessage> leader, AgentHeartbeat heartbeat, long everyMillis) {
    // What was logged or found out is told once, and how tasks get on is not known meanwhile.
    AgentHeartbeat again = heartbeat.toBuilder().clearLines().clearActivity().clearPlans().build();
    last = new Last(leader, again, everyMillis, Thread.currentThread());
    repeated = 0;
    send(leader, heartbeat);
  }

  /** There is no session. */
  synchronized void end() {
    last = null;
  }

  /** Sends the last one again if the next is late. */
  synchronized void repeat() {
    Last known = last;
    if (known == null || millis.getAsLong() - sentMillis < known.everyMillis * 3 / 2) {
      return;
    }
    // Counted, not timed: while this whole process stands still, no thread of it is stuck.
    long most = Math.max(1, STUCK_MILLIS / known.everyMillis);
    if (repeated < most) {
      repeated++;
      send(known.leader, known.heartbeat);
    } else if (repeated == most) {
      repeated++;
      log.error(
          "the agent's thread has done nothing for {} s; no more heartbeats are sent, so that its"
              + " jobs can go on elsewhere: {}",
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
