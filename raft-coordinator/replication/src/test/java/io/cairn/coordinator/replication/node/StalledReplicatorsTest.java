package io.cairn.coordinator.replication.node;

import static io.cairn.coordinator.replication.node.StalledReplicators.field;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.CatchUpClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.util.ThreadId;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StalledReplicatorsTest {
  @TempDir Path root;

  @Test
  void aFollowerCatchesUpAfterJraftHasAbandonedItsSnapshot() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      cluster.startAll();
      String leaderId = cluster.awaitLeader();
      JraftReplicatedState leader = cluster.replica(leaderId);
      String follower = cluster.ids().stream().filter(id -> !id.equals(leaderId)).findAny().get();
      for (int round = 0; round < 3; round++) { // Each snapshot drops the log before the last one.
        register(leader, "a" + round);
        Await.get(leader.snapshot());
      }
      Object node = field(JraftReplicatedState.class, "node").get(leader);
      ThreadId replicator =
          ((ReplicatorGroup) field(NodeImpl.class, "replicatorGroup").get(node))
              .getReplicator(JraftAddresses.peer(cluster.membership(follower).self().raft()));

      abandonTransfer(replicator);
      register(leader, "late");

      long index = leader.appliedIndex();
      Await.until(
          "the follower catches up", () -> cluster.replica(follower).appliedIndex() >= index);
      assertEquals(List.of(), cluster.faults);
    }
  }

  @Test
  void aChangeOfMembersNoticesAVoterThatHasAnsweredBeforeItWasWaitedFor() throws Exception {
    try (TestCluster cluster = new TestCluster(root, 3)) {
      cluster.startAll();
      String leaderId = cluster.awaitLeader();
      JraftReplicatedState leader = cluster.replica(leaderId);
      String follower = cluster.ids().stream().filter(id -> !id.equals(leaderId)).findAny().get();
      register(leader, "a1");
      Await.until(
          "the follower has the log",
          () -> cluster.replica(follower).appliedIndex() >= leader.appliedIndex());
      NodeImpl node = (NodeImpl) field(JraftReplicatedState.class, "node").get(leader);
      CompletableFuture<Status> end = new CompletableFuture<>();

      StalledReplicators.replicatorsOf(node)
          .waitCaughtUp(
              node.getGroupId(),
              JraftAddresses.peer(cluster.membership(follower).self().raft()),
              0,
              0,
              new CatchUpClosure() {
                @Override
                public void run(Status status) {
                  end.complete(status);
                }
              });

      assertTrue(Await.get(end).isOk());
    }
  }

  /** Leaves the replicator as jraft does when a probe is rejected during a transfer. */
  private static void abandonTransfer(ThreadId id) throws ReflectiveOperationException {
    Method reset = Replicator.class.getDeclaredMethod("resetInflights");
    reset.setAccessible(true);
    Object replicator = id.lock();
    try {
      reset.invoke(replicator);
      field(Replicator.class, "state").set(replicator, Replicator.State.Snapshot);
      field(Replicator.class, "nextIndex").setLong(replicator, 2);
    } finally {
      id.unlock();
    }
  }

  private static void register(JraftReplicatedState leader, String agent) throws Exception {
    Event event =
        new AgentEvent.RegisterAgent(
            new AgentId(agent), "nonce", "127.0.0.1", 9000, 4, SalvageWait.NONE, "", "");
    Term term = leader.leadership().readyTerm().orElseThrow();
    assertTrue(Await.get(leader.propose(term, List.of(event))).get(0).isAccepted());
  }
}
