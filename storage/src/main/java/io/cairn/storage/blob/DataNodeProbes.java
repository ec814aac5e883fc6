package io.cairn.storage.blob;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.StorageType;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.LocatedBlock;
import org.apache.hadoop.ipc.RemoteException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the DataNode that holds a pipeline up. The pipeline itself cannot tell: its DataNodes wait
 * a minute for each other, and they report no delay at all. So each DataNode gets a test write of
 * its own, and is judged beside its peers. What slows all of them down blames none.
 *
 * <p>A DataNode gives new blocks to its disks in turn, so one test misses a single disk that hangs.
 * A series of tests finds it. Only the first test of a series measures the speed. The others must
 * only not hang, because among many tests some are slow by chance.
 *
 * <p>A test is an ordinary file that is synced and then deleted without being closed, so it needs
 * no other permission than the store has. The methods of this class block for seconds.
 */
final class DataNodeProbes {
  /** The directory of the tests, below the store's root. */
  static final String DIRECTORY = "_probes";

  /** This is enough to notice a throttled link. */
  private static final int BYTES = 1 << 20;

  /** A quota is charged with a whole block for each open file, so a test asks for a small one. */
  private static final long BLOCK_BYTES = 16 << 20;

  private static final long SLOW_MILLIS = 1_000;

  /** Avoiding a DataNode that has only one healthy peer costs the second replica. */
  private static final long SLOW_BESIDE_ONE_MILLIS = 4_000;

  /** A series has a test for each disk of a large DataNode. */
  private static final int DISKS = 16;

  private static final long HUNG_MILLIS = 2_500;

  private static final int TIMES_SLOWER = 8;
  private static final long ROUND_MILLIS = 15_000;
  private static final long LOOK_MILLIS = 20;

  /** An older test was left by a process that has died. */
  private static final long LEFTOVER_MILLIS = TimeUnit.HOURS.toMillis(1);

  private static final Logger LOG = LoggerFactory.getLogger(DataNodeProbes.class);

  /** The directories of which this process has said that tests cannot be written to them. */
  private static final Set<Path> WARNED = ConcurrentHashMap.newKeySet();

  /** Further warnings would tell nothing new. */
  private static final int MOST_WARNINGS = 16;

  private final HadoopClient client;
  private final FileSystem fileSystem;
  private final Path directory;
  private final Map<Long, PipelineListener> files;
  private final BadDataNodes bad;
  private final Executor threads;

  /** Whether the NameNode's minimum size of a block is above {@link #BLOCK_BYTES}. */
  private volatile boolean needsUsualBlocks;

  DataNodeProbes(
      HadoopClient client,
      Path root,
      Map<Long, PipelineListener> files,
      BadDataNodes bad,
      Executor threads) {
    this.client = client;
    this.fileSystem = client.outermost();
    this.directory = new Path(root, DIRECTORY);
    this.files = files;
    this.bad = bad;
    this.threads = threads;
  }

  /**
   * Marks the DataNodes as bad that fail twice, and returns whether there was one.
   *
   * @param stalled whether a pipeline has stood still or broken, which justifies a whole series
   */
  boolean compare(List<DatanodeInfo> nodes, boolean stalled) throws IOException {
    List<DatanodeInfo> once =
        series(nodes, stalled ? DISKS : 1).stream()
            .map(BadDataNodes.Failure::node)
            .filter(one -> !bad.contains(one))
            .toList();
    List<BadDataNodes.Failure> twice =
        once.isEmpty()
            ? List.of()
            : series(nodes, DISKS).stream().filter(one -> once.contains(one.node())).toList();
    twice.forEach(bad::failed);
    for (FileStatus left : fileSystem.listStatus(directory)) {
      if (System.currentTimeMillis() - left.getModificationTime() > LEFTOVER_MILLIS) {
        fileSystem.delete(left.getPath(), false);
      }
    }
    return !twice.isEmpty();
  }

  /** Tests whether a bad DataNode has recovered. */
  void retest(BadDataNodes.Failure last) throws IOException {
    for (int test = 0; test < DISKS; test++) {
      long limit = Math.max(last.limitMillis(), test == 0 ? 0 : HUNG_MILLIS);
      Probe probe = start(last.node());
      await(() -> probe.isDecided(limit));
      if (probe.exceeds(limit)) {
        bad.failed(last);
        return;
      } else if (!probe.passed) {
        return;
      }
    }
    bad.passed(last.node());
  }

  /** Tests the DataNodes side by side, until some fail or none passes. */
  private List<BadDataNodes.Failure> series(List<DatanodeInfo> nodes, int tests)
      throws IOException {
    List<BadDataNodes.Failure> found = List.of();
    for (int test = 0; test < tests && found.isEmpty(); test++) {
      long least = test == 0 ? 0 : HUNG_MILLIS;
      List<Probe> probes = nodes.stream().map(this::start).toList();
      LongSupplier limit = () -> Math.max(least, limitMillis(probes));
      await(() -> probes.stream().allMatch(one -> one.isDecided(limit.getAsLong())));
      if (limit.getAsLong() == Long.MAX_VALUE) {
        break;
      }
      found = failures(probes, limit.getAsLong());
    }
    return found;
  }

  private List<BadDataNodes.Failure> failures(List<Probe> probes, long limit) {
    return probes.stream()
        .filter(one -> one.exceeds(limit))
        .map(
            one ->
                new BadDataNodes.Failure(
                    fileSystem.getUri(),
                    one.node,
                    (one.failed
                            ? "a test write to it fails"
                            : "a test write to it takes over " + limit + " ms")
                        + ", unlike one to its peers",
                    limit))
        .toList();
  }

  /** Returns the time that the tests which have passed allow the others. */
  private static long limitMillis(List<Probe> probes) {
    long[] passed =
        probes.stream().filter(one -> one.passed).mapToLong(Probe::millis).sorted().toArray();
    return switch (passed.length) {
      case 0 -> Long.MAX_VALUE;
      case 1 -> Math.max(SLOW_BESIDE_ONE_MILLIS, TIMES_SLOWER * passed[0]);
      default -> Math.max(SLOW_MILLIS, TIMES_SLOWER * passed[1]);
    };
  }

  private static void await(BooleanSupplier decided) throws IOException {
    for (long waited = 0; waited < ROUND_MILLIS && !decided.getAsBoolean(); waited += LOOK_MILLIS) {
      pause(LOOK_MILLIS);
    }
  }

  static void pause(long millis) throws InterruptedIOException {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for DataNodes");
    }
  }

  private Probe start(DatanodeInfo node) {
    Probe probe = new Probe(node);
    threads.execute(probe::run);
    return probe;
  }

  private FSDataOutputStream create(Path file) throws IOException {
    HadoopClient.Location at = client.target(file);
    if (!needsUsualBlocks) {
      try {
        return RenamedFiles.create(at.files(), at.path(), BLOCK_BYTES);
      } catch (RemoteException e) {
        LOG.debug("the NameNode refuses a test with small blocks", e);
      }
    }
    FSDataOutputStream out =
        RenamedFiles.create(at.files(), at.path(), at.files().getDefaultBlockSize(at.path()));
    needsUsualBlocks = true;
    return out;
  }

  private void warnOnce(IOException refusal) {
    if (!Outages.isOutage(refusal) && WARNED.size() < MOST_WARNINGS && WARNED.add(directory)) {
      LOG.warn(
          "DataNodes cannot be tested, so bad ones are not avoided; let Cairn write to {}: {}",
          directory,
          String.valueOf(refusal.getMessage()).lines().findFirst().orElse(""));
    }
  }

  /** One test. Its time does not include the calls to the NameNode. */
  private final class Probe implements PipelineListener {
    private final DatanodeInfo node;
    private volatile long begunNanos;
    private volatile long syncedNanos;
    private volatile boolean allocated;
    private volatile boolean begun;
    private volatile boolean passed;
    private volatile boolean failed;
    private volatile boolean ended;
    private volatile Closeable reservation = () -> {};

    Probe(DatanodeInfo node) {
      this.node = node;
    }

    void run() {
      Path file = new Path(directory, UUID.randomUUID().toString());
      HadoopOutput cleanup = null;
      try {
        FSDataOutputStream out = create(file);
        cleanup = new HadoopOutput(fileSystem, file, out, null);
        PipelineListener.streamIn(out).ifPresent(stream -> files.put(stream.getFileId(), this));
        out.write(new byte[BYTES]);
        out.hsync();
      } catch (IOException e) {
        failed = begun && !passed;
        if (!allocated) {
          warnOnce(e);
        }
        LOG.debug("the test of the DataNode {} has ended", node, e);
      } finally {
        ended = true;
        release();
        if (cleanup != null) {
          cleanup.abort();
        }
        files.values().remove(this);
      }
    }

    /**
     * Gives the block back. The NameNode reserves space on each DataNode that it has offered, until
     * that one reports the block. Deleting the file frees nothing, so some hundred tests would make
     * a small cluster refuse all writes for minutes.
     */
    private void release() {
      try {
        reservation.close();
      } catch (IOException e) {
        LOG.debug("the block of a test of the DataNode {} was not given back", node, e);
      }
    }

    @Override
    public LocatedBlock nextBlock(NextBlock nameNode, List<DatanodeInfo> blamed)
        throws IOException {
      if (begun) {
        throw new IOException("the DataNode " + node + " has failed its test");
      }
      LocatedBlock offered = nameNode.allocate(List.of(), List.of(node));
      allocated = true;
      reservation = () -> nameNode.abandon(offered);
      int at =
          Stream.of(offered.getLocations())
              .map(DatanodeInfo::getXferAddr)
              .toList()
              .indexOf(node.getXferAddr());
      if (at < 0) {
        throw new IOException("the NameNode does not offer the DataNode " + node + " for a test");
      }
      LocatedBlock alone =
          new LocatedBlock(
              offered.getBlock(),
              new DatanodeInfo[] {offered.getLocations()[at]},
              new String[] {offered.getStorageIDs()[at]},
              new StorageType[] {offered.getStorageTypes()[at]});
      alone.setBlockToken(offered.getBlockToken());
      begunNanos = System.nanoTime();
      begun = true;
      return alone;
    }

    @Override
    public void synced() {
      syncedNanos = System.nanoTime();
      passed = true;
    }

    long millis() {
      return begun
          ? TimeUnit.NANOSECONDS.toMillis((passed ? syncedNanos : System.nanoTime()) - begunNanos)
          : 0;
    }

    boolean exceeds(long limitMillis) {
      return failed || millis() > limitMillis;
    }

    boolean isDecided(long limitMillis) {
      return passed || ended || exceeds(limitMillis);
    }
  }
}
