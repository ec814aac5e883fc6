package io.cairn.storage.blob;

import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.hadoop.hdfs.protocol.DatanodeID;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers from file to file which DataNodes to avoid. Hadoop's client remembers that only for one
 * stream, and a NameNode offers a frozen DataNode for another 10.5 minutes.
 *
 * <p>A DataNode is <em>bad</em> if it has failed the {@link DataNodeProbes}. It is only
 * <em>suspected</em> if a read from it was slow, which just makes it the last choice of later
 * reads. This class is thread-safe, and never blocks.
 */
final class BadDataNodes {
  /** All stores of a process share what they have learned. */
  static final BadDataNodes OF_PROCESS = new BadDataNodes(System::nanoTime);

  static final long RETEST_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** One lucky test does not end the avoidance. */
  static final int PASSES = 3;

  /** Evidence that is not renewed expires, for example because HDFS has given the DataNode up. */
  static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(5);

  /** If more DataNodes than a large rack has seem bad, the fault lies elsewhere. */
  private static final int MOST = 64;

  private static final Logger LOG = LoggerFactory.getLogger(BadDataNodes.class);

  /**
   * The result of a failed test.
   *
   * @param limitMillis the time within which the DataNode must pass its next tests
   */
  record Failure(URI fileSystem, DatanodeInfo node, String why, long limitMillis) {}

  private record Entry(Failure failure, long failedNanos, long testedNanos, int passes) {}

  private final LongSupplier nanoClock;
  private final Map<String, Entry> bad = new TreeMap<>();
  private final Map<String, Long> suspectedNanos = new HashMap<>();

  BadDataNodes(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  void failed(Failure failure) {
    if (add(failure)) {
      LOG.warn("avoiding the DataNode {}: {}", failure.node().getXferAddr(), failure.why());
    }
  }

  private synchronized boolean add(Failure failure) {
    String address = failure.node().getXferAddr();
    long now = expire();
    return (bad.size() < MOST || bad.containsKey(address))
        && bad.put(address, new Entry(failure, now, now, 0)) == null;
  }

  synchronized void passed(DatanodeInfo node) {
    bad.computeIfPresent(
        node.getXferAddr(),
        (address, old) ->
            old.passes() + 1 >= PASSES
                ? null
                : new Entry(old.failure(), old.failedNanos(), old.testedNanos(), old.passes() + 1));
  }

  /**
   * Has all bad DataNodes tested now, and lets one pass suffice, because a file needs one of them.
   */
  synchronized void needed() {
    bad.replaceAll(
        (address, old) ->
            new Entry(
                old.failure(), old.failedNanos(), old.testedNanos() - RETEST_NANOS, PASSES - 1));
  }

  /** Returns a bad DataNode of this file system that the caller is to test now. */
  synchronized Optional<Failure> claimRetest(URI fileSystem) {
    long now = expire();
    Optional<Entry> due =
        bad.values().stream()
            .filter(
                one ->
                    now - one.testedNanos() >= RETEST_NANOS
                        && one.failure().fileSystem().equals(fileSystem))
            .min(Comparator.comparingLong(one -> one.testedNanos() - now));
    due.ifPresent(
        one ->
            bad.put(
                one.failure().node().getXferAddr(),
                new Entry(one.failure(), one.failedNanos(), now, one.passes())));
    return due.map(Entry::failure);
  }

  synchronized boolean contains(DatanodeID node) {
    return bad.containsKey(node.getXferAddr());
  }

  synchronized List<DatanodeInfo> all() {
    expire();
    return bad.values().stream().map(one -> one.failure().node()).toList();
  }

  synchronized void suspect(DatanodeID node) {
    long now = expire();
    if (suspectedNanos.size() < MOST) {
      suspectedNanos.put(node.getXferAddr(), now);
    }
  }

  /**
   * Returns for how long a DataNode has given no cause for doubt. Reads prefer the longest time.
   */
  synchronized long trustedNanos(DatanodeID node) {
    Long since = suspectedNanos.get(node.getXferAddr());
    return contains(node) ? 0 : since == null ? Long.MAX_VALUE : nanoClock.getAsLong() - since;
  }

  synchronized boolean trustsAll() {
    expire();
    return bad.isEmpty() && suspectedNanos.isEmpty();
  }

  synchronized List<StoreWarning> warnings() {
    expire();
    return bad.values().stream()
        .map(Entry::failure)
        .map(
            one ->
                new StoreWarning(
                    "DataNode " + one.node().getXferAddr(),
                    "is avoided",
                    one.why(),
                    "mend or stop the DataNode on " + one.node().getHostName()))
        .toList();
  }

  /** Forgets old evidence, and returns the present time. */
  private long expire() {
    long now = nanoClock.getAsLong();
    bad.values().removeIf(one -> now - one.failedNanos() >= FORGET_NANOS);
    suspectedNanos.values().removeIf(since -> now - since >= FORGET_NANOS);
    return now;
  }
}
