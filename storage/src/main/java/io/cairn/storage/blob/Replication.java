package io.cairn.storage.blob;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;

/**
 * What the files of one store share in order to get at least two replicas: the DataNodes that the
 * NameNode has offered, and whether a second replica was lately out of reach. This class is
 * thread-safe.
 */
final class Replication {
  /** After so many files in a row have lost their second replica, the next one is accepted. */
  static final int MAX_REFUSALS = 3;

  /** This is enough for the peers of a test, and for a second replica. */
  private static final int MAX_KNOWN = 8;

  /** A process that has stopped writing, such as a former leader, warns for only this long. */
  private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(15);

  /** The newest comes first. */
  private final Deque<DatanodeInfo> known = new ArrayDeque<>();

  private int refusals;
  private OptionalLong singleNanos = OptionalLong.empty();

  synchronized void offered(List<DatanodeInfo> nodes) {
    known.removeAll(nodes);
    nodes.forEach(known::addFirst);
    while (known.size() > MAX_KNOWN) {
      known.removeLast();
    }
  }

  synchronized List<DatanodeInfo> known() {
    return List.copyOf(known);
  }

  /** Returns whether the last file was accepted with a single replica. */
  synchronized boolean isDegraded() {
    return singleNanos.isPresent() && System.nanoTime() - singleNanos.getAsLong() < WARNING_NANOS;
  }

  synchronized void replicated() {
    refusals = 0;
    singleNanos = OptionalLong.empty();
  }

  /**
   * Decides about a file with a single replica.
   *
   * @param avoidable whether another try might get a second one
   * @throws IOException if the file must be written again
   */
  synchronized void single(boolean avoidable) throws IOException {
    if (avoidable && refusals < MAX_REFUSALS) {
      refusals++;
      throw new SingleReplicaException();
    }
    singleNanos = OptionalLong.of(System.nanoTime());
  }

  /** Says that a file is not durable, although all its bytes were written. */
  static final class SingleReplicaException extends IOException {
    private static final long serialVersionUID = 1;

    SingleReplicaException() {
      super("DataNodes failed during the write, and left a single replica; write the file again");
    }
  }
}
