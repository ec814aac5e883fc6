package io.cairn.agent.session;

import io.cairn.process.Patience;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Measures for how long the leader has sent nothing, and decides when the session has timed out.
 *
 * <p>Time during which this agent itself was paused, by garbage collection or a slow disk, does not
 * count, because the leader's messages may be waiting to be read. The timeout grows if the leader's
 * messages are often late. This class is not thread-safe.
 */
final class LeaderSilence {

  /**
   * The timeout is at least this many heartbeat intervals. It is also at least {@link #MIN_MILLIS},
   * which allows for a garbage collection pause.
   */
  private static final int MISSED_HEARTBEATS = 3;

  private static final long MIN_MILLIS = 600;

  private final Patience patience =
      new Patience(Duration.ofMillis(MIN_MILLIS), Duration.ofSeconds(15));

  private final long tickMillis;
  private long receivedMillis;
  private long tickedMillis;

  /** The least timeout that the leader has asked for. */
  private long askedMillis;

  /**
   * Creates an instance that has seen no message yet.
   *
   * @param tickMillis the interval at which {@link #tick} is called while the agent is not paused
   */
  LeaderSilence(long tickMillis) {
    this.tickMillis = tickMillis;
  }

  /**
   * Begins to measure a new session. The time without a session is no delay of this leader. If it
   * counted, the timeout could outgrow the lease, and the leader would declare this agent lost
   * before the agent had replaced a connection that has fallen silent.
   */
  void sessionBegan(long nowMillis) {
    receivedMillis = nowMillis;
  }

  void received(long nowMillis) {
    if (receivedMillis > 0) {
      patience.waited(nanos(nowMillis - receivedMillis), nanos(nowMillis));
    }
    receivedMillis = nowMillis;
  }

  /** Notes for how long the leader wants to be waited for, if the message says so. */
  void notePatience(CoordinatorMessage message) {
    if (message.hasWelcome() || message.hasHeartbeatReply() || message.getPatienceMillis() > 0) {
      askedMillis = message.getPatienceMillis();
    }
  }

  /** Lengthens the timeout, because a leader whose session timed out has turned out to be alive. */
  void wasTooShort(long nowMillis) {
    patience.wasTooShort(nanos(nowMillis));
  }

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Notes that this agent is running. Returns the milliseconds since the leader's last message. */
  long tick(long nowMillis) {
    long stoodStill = Math.max(0, nowMillis - tickedMillis - 2 * tickMillis);
    receivedMillis = Math.min(nowMillis, receivedMillis + stoodStill);
    tickedMillis = nowMillis;
    return nowMillis - receivedMillis;
  }

  /** Returns whether a healthy leader with this heartbeat interval would have replied by now. */
  static boolean isUnusual(long silenceMillis, long heartbeatMillis) {
    return silenceMillis > Math.max(MIN_MILLIS, MISSED_HEARTBEATS * heartbeatMillis);
  }

  /** Returns whether the session has timed out, even allowing for the leader's recent delays. */
  boolean isTooLong(long silenceMillis, long heartbeatMillis) {
    return isUnusual(silenceMillis, heartbeatMillis)
        && silenceMillis > askedMillis
        && nanos(silenceMillis) > patience.nanos(nanos(tickedMillis));
  }
}
