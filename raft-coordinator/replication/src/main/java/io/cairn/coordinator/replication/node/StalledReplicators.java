package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.util.ThreadId;
import io.cairn.coordinator.replication.rpc.JraftAddresses;
import io.cairn.process.HostPort;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the replication to a follower for which jraft has ceased to send anything but
 * heartbeats.
 *
 * <p>If a follower rejects a probe after the leader has begun to send its snapshot, jraft 1.4.1
 * abandons that transfer, but its replicator stays in the state {@code Snapshot} and so refuses to
 * begin another one. The follower would then lag until the next election.
 *
 * <p>jraft also starts the replicator of a new voter before it waits for that voter to catch up. If
 * the voter answers in between, jraft misses the answer, and the change of members would wait for
 * the next log entry.
 *
 * <p>jraft has no interface for either case, so this class uses private members, which are looked
 * up when it is created.
 */
final class StalledReplicators implements Runnable, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StalledReplicators.class);
  private static final long INTERVAL_SECONDS = 1;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Supplier<List<HostPort>> members;
  private final ReplicatorGroup replicators;
  private final Field state;
  private final Field reader;
  private final Method block;
  private final Field succeeded;
  private final Method notifyCaughtUp;

  /**
   * Creates a watch over the replicators of a node.
   *
   * @param members supplies the Raft addresses of the coordinators
   */
  StalledReplicators(NodeImpl node, Supplier<List<HostPort>> members) {
    this.members = members;
    try {
      replicators = replicatorsOf(node);
      state = field(Replicator.class, "state");
      reader = field(Replicator.class, "reader");
      block = Replicator.class.getDeclaredMethod("block", long.class, int.class);
      block.setAccessible(true);
      succeeded = field(Replicator.class, "hasSucceeded");
      notifyCaughtUp =
          Replicator.class.getDeclaredMethod("notifyOnCaughtUp", int.class, boolean.class);
      notifyCaughtUp.setAccessible(true);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of jraft has another replicator", e);
    }
  }

  /** Returns the objects that send a node's log to its followers. */
  static ReplicatorGroup replicatorsOf(NodeImpl node) {
    try {
      return (ReplicatorGroup) field(NodeImpl.class, "replicatorGroup").get(node);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of jraft has another node", e);
    }
  }

  /** Returns a private field, made accessible. */
  static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  @Override
  public void run() {
    try {
      while (!closed.await(INTERVAL_SECONDS, TimeUnit.SECONDS)) {
        members.get().forEach(this::restartIfStalled);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void restartIfStalled(HostPort follower) {
    ThreadId id = replicators.getReplicator(JraftAddresses.peer(follower));
    if (id == null || !(id.lock() instanceof Replicator replicator)) {
      return;
    }
    boolean locked = true;
    try {
      if (succeeded.getBoolean(replicator)) {
        // This does nothing unless a change of members waits, and the follower has caught up.
        notifyCaughtUp.invoke(replicator, RaftError.SUCCESS.getNumber(), false);
      }
      // A transfer that is under way has a reader of the snapshot.
      if (state.get(replicator) == Replicator.State.Snapshot && reader.get(replicator) == null) {
        LOG.warn("the transfer of the snapshot to {} was abandoned, and starts again", follower);
        state.set(replicator, Replicator.State.Probe);
        // This is how jraft itself goes on after a failed transfer. The call releases the lock.
        locked = false;
        block.invoke(replicator, System.currentTimeMillis(), 0);
      }
    } catch (ReflectiveOperationException e) {
      LOG.error("cannot restart the replication to {}", follower, e);
    } finally {
      if (locked) {
        id.unlock();
      }
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
