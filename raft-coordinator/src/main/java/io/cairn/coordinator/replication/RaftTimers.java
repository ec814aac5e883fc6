package io.cairn.coordinator.replication;

import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives jraft its timers, which finds this class by its service file. Those of elections follow the
 * {@link ElectionTimes} of their node. Thread-safe.
 */
@SPI(name = "cairn", priority = 1)
public final class RaftTimers extends DefaultRaftTimerFactory {
  /** By the node's name, with which jraft ends those of its timers. */
  private static final Map<String, ElectionTimes> NODES = new ConcurrentHashMap<>();

  /** For jraft. */
  public RaftTimers() {}

  /** To be called before the node is made. */
  static void register(NodeId node, ElectionTimes times) {
    NODES.put(node.toString(), times);
  }

  /** The node is closed. */
  static void forget(NodeId node) {
    NODES.remove(node.toString());
  }

  @Override
  public Timer createTimer(String name) {
    return new SleepingTimer(name, SleepingTimer.Pace.AS_ASKED);
  }

  @Override
  public Timer getElectionTimer(boolean shared, String name) {
    return timesOf(name).map(times -> times.electionTimer(name)).orElseGet(() -> createTimer(name));
  }

  @Override
  public Timer getVoteTimer(boolean shared, String name) {
    return timesOf(name).map(times -> times.voteTimer(name)).orElseGet(() -> createTimer(name));
  }

  private static Optional<ElectionTimes> timesOf(String timer) {
    return NODES.entrySet().stream()
        .filter(node -> timer.endsWith(node.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
