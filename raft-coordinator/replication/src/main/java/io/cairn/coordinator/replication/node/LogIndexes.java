package io.cairn.coordinator.replication.node;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.storage.LogManager;

/**
 * How far a replica has come. jraft's own methods for these values take the node's lock, which is
 * held while a new term is written. With a hanging disk, the replica could then not report its
 * status.
 *
 * @param applied the index of the last applied entry
 * @param last the index of the last entry in the log
 */
record LogIndexes(long applied, long last) {
  /** Reads the indexes without the node's lock. That also works after the node has failed. */
  static LogIndexes of(Node node) {
    try {
      FSMCaller applier =
          (FSMCaller) StalledReplicators.field(NodeImpl.class, "fsmCaller").get(node);
      LogManager log =
          (LogManager) StalledReplicators.field(NodeImpl.class, "logManager").get(node);
      return new LogIndexes(applier.getLastAppliedIndex(), log.getLastLogIndex());
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of jraft has another node", e);
    }
  }
}
