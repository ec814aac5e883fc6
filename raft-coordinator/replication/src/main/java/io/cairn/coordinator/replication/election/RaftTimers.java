package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.util.SPI;
import com.alipay.sofa.jraft.util.timer.DefaultRaftTimerFactory;
import com.alipay.sofa.jraft.util.timer.Timer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates jraft's timers as {@link SleepingTimer}s. The election and vote timers follow the {@link
 * ElectionTimes} of their node. jraft finds this factory through {@code META-INF/services}. This
 * class is thread-safe.
 */
@SPI(name = "cairn", priority = 1)
public final class RaftTimers extends DefaultRaftTimerFactory {
  /** The timing of each node, by node name. jraft's timer names end with the node's name. */
  private static final Map<String, ElectionTimes> NODES = new ConcurrentHashMap<>();

  /** Creates the factory. Only jraft's service loader calls this. */
  public RaftTimers() {}

  /** Registers the timing of a node. Call this before the node is created. */
  public static void register(NodeId node, ElectionTimes times) {
    NODES.put(node.toString(), times);
  }

  /** Removes the timing of a node that has been closed. */
  public static void forget(NodeId node) {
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
