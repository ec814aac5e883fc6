package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.hadoop.hdfs.protocol.DatanodeID;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.junit.jupiter.api.Test;

class BadDataNodesTest {
  private static final URI HDFS = URI.create("hdfs://pair");
  private final AtomicLong nanos = new AtomicLong();
  private final BadDataNodes bad = new BadDataNodes(nanos::get);
  private final BadDataNodes.Failure failure =
      new BadDataNodes.Failure(HDFS, node(1), "it is slow", 1_000);

  static DatanodeInfo node(int port) {
    return new DatanodeInfo.DatanodeInfoBuilder()
        .setNodeID(new DatanodeID("127.0.0.1", "localhost", "id-" + port, port, 0, 0, 0))
        .build();
  }

  @Test
  void onlySeveralPassesInARowEndTheAvoidance() {
    for (int round = 0; round < 2; round++) {
      bad.failed(failure);
      for (int i = 1; i < BadDataNodes.PASSES; i++) {
        bad.passed(node(1));
      }
      assertTrue(bad.contains(node(1)));
    }
    bad.passed(node(1));
    assertTrue(bad.trustsAll());
  }

  @Test
  void oneStoreOfTheSameFileSystemRepeatsTheTest() {
    bad.failed(failure);
    assertEquals(Optional.empty(), bad.claimRetest(HDFS));
    nanos.addAndGet(BadDataNodes.RETEST_NANOS);
    assertEquals(Optional.empty(), bad.claimRetest(URI.create("hdfs://other")));
    assertEquals(Optional.of(failure), bad.claimRetest(HDFS));
    assertEquals(Optional.empty(), bad.claimRetest(HDFS));
  }

  @Test
  void aSlowReadRaisesNoWarningAndAllEvidenceExpires() {
    bad.failed(failure);
    bad.suspect(node(2));
    nanos.addAndGet(5);
    assertEquals(
        List.of(0L, 5L, Long.MAX_VALUE),
        Stream.of(1, 2, 3).map(port -> bad.trustedNanos(node(port))).toList());
    assertEquals(1, bad.warnings().size());
    nanos.addAndGet(BadDataNodes.FORGET_NANOS);
    assertTrue(bad.trustsAll());
  }
}
