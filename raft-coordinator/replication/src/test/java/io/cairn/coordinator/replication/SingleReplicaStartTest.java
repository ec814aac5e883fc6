package io.cairn.coordinator.replication;

import static io.cairn.coordinator.replication.node.TestCluster.freePort;
import static io.cairn.coordinator.replication.node.TestCluster.loopback;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.entity.NodeId;
import com.alipay.sofa.jraft.util.timer.Timer;
import io.cairn.coordinator.replication.election.ElectionTimes;
import io.cairn.coordinator.replication.election.LeaderWatch;
import io.cairn.coordinator.replication.election.RaftTimers;
import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.process.Patience;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only replica of a cluster elects itself while jraft is still opening it. */
@Tag("slow")
class SingleReplicaStartTest {
  private static final Duration TIMEOUT = Duration.ofMillis(100);

  private final List<String> faults = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  /**
   * jraft registers the node after it has started the election timer, and before the only voter
   * elects itself. This test locks the node's place in that registry until the timer has fired.
   */
  @Test
  void aStartThatStandsStillForAnElectionTimeoutElectsOnce() throws Exception {
    ClusterMember self = new ClusterMember("c1", loopback(freePort()), loopback(1), loopback(1));
    NodeId node = new NodeId("cairn", JraftAddresses.peer(self.raft()));
    Membership alone = new Membership(self.id(), List.of(self));
    try (JraftReplicatedState replica =
        new JraftReplicatedState(
            new ReplicationSettings(alone, directory, true, TIMEOUT, TIMEOUT, Duration.ZERO),
            (what, cause) -> faults.add(what))) {
      FutureTask<Term> start = new FutureTask<>(() -> termAfterStart(replica));
      Thread starter = new Thread(start, "starter");
      registry()
          .compute(
              node,
              (key, none) -> {
                starter.start();
                Await.until("the start stands still", () -> isIn(starter, "NodeManager.add"));
                awaitNoTaskIsScheduled("JRaft-ElectionTimer-" + node);
                return null;
              });

      assertEquals(new Term(1), start.get(1, TimeUnit.MINUTES));
    }
    assertEquals(List.of(), faults);
  }

  /** The vote timer would make the only voter step down in the middle of its election. */
  @Test
  void theVoteTimerFiresOnlyOnceTheNodeIsOpen() {
    NodeId node = new NodeId("opening", JraftAddresses.peer(loopback(1)));
    LeaderWatch watch =
        new LeaderWatch(new Patience(TIMEOUT, TIMEOUT), 0, Duration.ZERO, System.nanoTime());
    ElectionTimes times = new ElectionTimes(watch, () -> 0, System::nanoTime);
    times.holdTimers();
    RaftTimers.register(node, times);
    Timer timer = new RaftTimers().getVoteTimer(false, "votes-" + node);
    try {
      AtomicBoolean fired = new AtomicBoolean();
      timer.newTimeout(timeout -> fired.set(true), 0, TimeUnit.SECONDS);
      awaitNoTaskIsScheduled("votes-" + node);
      assertFalse(fired.get());

      times.releaseTimers();
      Await.until("the vote timer fires", fired::get);
    } finally {
      timer.stop();
      RaftTimers.forget(node);
    }
  }

  private static Term termAfterStart(JraftReplicatedState replica) throws ReplicaStartException {
    replica.start();
    Await.until("the replica leads", () -> replica.leadership().isReady());
    return replica.leadership().readyTerm().orElseThrow();
  }

  /** A timer's thread waits without a time limit only when its last task has become due. */
  private static void awaitNoTaskIsScheduled(String timer) {
    Await.until(
        "the task of " + timer + " has become due",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(timer))
                .anyMatch(
                    thread ->
                        thread.getState() == Thread.State.WAITING && isIn(thread, "Queue.take")));
  }

  private static boolean isIn(Thread thread, String method) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> (frame.getClassName() + "." + frame.getMethodName()).endsWith(method));
  }

  @SuppressWarnings("unchecked") // The field has this type.
  private static ConcurrentMap<NodeId, Node> registry() throws ReflectiveOperationException {
    Field field = NodeManager.class.getDeclaredField("nodeMap");
    field.setAccessible(true);
    return (ConcurrentMap<NodeId, Node>) field.get(NodeManager.getInstance());
  }
}
