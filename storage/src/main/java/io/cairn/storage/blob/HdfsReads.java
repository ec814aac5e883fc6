package io.cairn.storage.blob;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.hdfs.client.HdfsDataInputStream;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;

/**
 * Steers the reads of an open file around bad DataNodes. Hadoop's client tries the replicas of a
 * block in their listed order, so this class reorders that list, and blames the first replica for a
 * slow read. It costs nothing while all DataNodes are trusted.
 */
final class HdfsReads {
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private HdfsReads() {}

  /** A read that returns a byte or a count. */
  interface Read {
    int run() throws IOException;
  }

  /** Makes a read that begins at a position. The stream may be of any file system. */
  static int steered(FSDataInputStream in, long position, int length, Read read)
      throws IOException {
    if (!(in instanceof HdfsDataInputStream file)) {
      return read.run();
    }
    BadDataNodes bad = BadDataNodes.OF_PROCESS;
    if (!bad.trustsAll()) {
      blocks(file, position, length).forEach(block -> reorder(block, bad));
    }
    long begun = System.nanoTime();
    int result = read.run();
    if (System.nanoTime() - begun >= SLOW_NANOS) {
      for (LocatedBlock block : blocks(file, position, length)) {
        // Another reader may have found the culprit meanwhile, and moved it to the end.
        if (Stream.of(block.getLocations())
            .allMatch(
                node -> bad.contains(node) || bad.trustedNanos(node) > System.nanoTime() - begun)) {
          bad.suspect(block.getLocations()[0]);
        }
      }
    }
    return result;
  }

  /** With erasure coding, each DataNode has other bytes, so there is no choice. */
  private static List<LocatedBlock> blocks(HdfsDataInputStream file, long position, int length)
      throws IOException {
    return position >= file.getVisibleLength()
        ? List.of()
        : file.getAllBlocks().stream()
            .filter(one -> !one.isStriped() && one.getLocations().length > 1)
            .filter(
                one ->
                    one.getStartOffset() < position + length
                        && position < one.getStartOffset() + one.getBlockSize())
            .toList();
  }

  private static synchronized void reorder(LocatedBlock block, BadDataNodes bad) {
    Map<DatanodeInfo, Long> doubt = new HashMap<>();
    for (DatanodeInfo node : block.getLocations()) {
      doubt.put(node, -bad.trustedNanos(node));
    }
    Arrays.sort(
        block.getLocations(), Comparator.comparingLong(node -> doubt.getOrDefault(node, 0L)));
    block.updateCachedStorageInfo();
  }
}
