package io.cairn.storage.blob;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DFSOutputStream;
import org.apache.hadoop.hdfs.DFSStripedOutputStream;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.HdfsFileStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes one frozen or slow DataNode cost a store one slow write, instead of all of them.
 *
 * <ol>
 *   <li>{@link HdfsWrite} notices that a pipeline is slow or has broken.
 *   <li>{@link DataNodeProbes} test its DataNodes one by one, and put the culprit among the {@link
 *       BadDataNodes}.
 *   <li>The files that are being written drop it, new blocks exclude it, and {@link HdfsReads} try
 *       it last.
 *   <li>It is tested again until it has recovered, or until the NameNode no longer offers it.
 * </ol>
 *
 * <p>HBase also excludes slow DataNodes for its write-ahead log (apache/hbase#3800). It can tell
 * them apart by their answers, because it has a client of its own that writes to each directly.
 *
 * <p>The watch begins with the first file that the store writes to HDFS. This class is thread-safe.
 */
final class HdfsWatch implements AutoCloseable {
  private static final long TICK_MILLIS = 250;

  /**
   * Every large upload waits for its pipelines, so a test that finds nothing is not repeated at
   * once.
   */
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A shorter pipeline is compared with other DataNodes too. */
  private static final int COMPARED = 3;

  private static final Logger LOG = LoggerFactory.getLogger(HdfsWatch.class);
  private static final Set<HdfsWatch> RUNNING = ConcurrentHashMap.newKeySet();

  // These have no threads while no store is watched.
  private static final ScheduledThreadPoolExecutor TIMER = timer();
  private static final Executor TESTS = Executors.newCachedThreadPool(HdfsWatch::thread);

  private final HadoopClient client;
  private final FileSystem fileSystem;
  private final Path root;
  private final Map<Long, PipelineListener> files;
  private final BadDataNodes bad = BadDataNodes.OF_PROCESS;
  private final Replication replication = new Replication();
  private final UnderReplicatedFiles underReplicated = new UnderReplicatedFiles();
  private final DirectoryLimit directories;
  private final DataNodeProbes probes;

  /** Whether a test is running. Only the timer's thread sets this, and only that test resets it. */
  private volatile boolean testing;

  private volatile long quietUntilNanos = System.nanoTime();
  private volatile HdfsWrite.Suspects suspects = HdfsWrite.Suspects.NONE;
  private @Nullable Future<?> ticks;
  private boolean closed;

  HdfsWatch(HadoopClient client, Path root, Map<Long, PipelineListener> files) {
    this.client = client;
    this.fileSystem = client.outermost();
    this.root = root;
    this.files = files;
    this.directories = new DirectoryLimit(fileSystem.getConf());
    this.probes = new DataNodeProbes(client, root, files, bad, TESTS);
  }

  private static ScheduledThreadPoolExecutor timer() {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, HdfsWatch::thread);
    timer.setKeepAliveTime(1, TimeUnit.MINUTES);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /** The caller may be a task, whose class loader the thread must not keep alive. */
  private static Thread thread(Runnable work) {
    Thread thread = new Thread(null, work, "hdfs-watch", 0, false);
    thread.setContextClassLoader(HdfsWatch.class.getClassLoader());
    thread.setDaemon(true);
    return thread;
  }

  /** Returns the warnings of all stores of this process. It does not block. */
  static List<StoreWarning> warnings() {
    Set<StoreWarning> all = new LinkedHashSet<>();
    for (HdfsWatch watch : RUNNING) {
      if (watch.replication.isDegraded()) {
        all.add(
            new StoreWarning(
                watch.fileSystem.getUri().toString(),
                "keeps new files without redundancy",
                "too few DataNodes are healthy, so one more failure loses data",
                "mend the DataNodes, or set dfs.replication to 1 if that is intended"));
      }
      watch.directories.warning().ifPresent(all::add);
    }
    all.addAll(BadDataNodes.OF_PROCESS.warnings());
    return all.stream().limit(StoreWarning.MAX_OF_PROCESS).toList();
  }

  DirectoryLimit directories() {
    return directories;
  }

  boolean lacksReplicas(Path file) {
    return underReplicated.contains(file);
  }

  /** A file that is being watched, with the action that ends the watching. */
  record Watched(HdfsWrite write, Runnable end) {}

  /** Begins to watch a new file. Returns null if it is not in HDFS. */
  @Nullable Watched watch(Path file, FSDataOutputStream out) throws IOException {
    DFSOutputStream stream = PipelineListener.streamIn(out).orElse(null);
    if (stream == null) {
      return null;
    }
    HdfsInternals.syncBlocks(stream);
    HadoopClient.Location at = client.target(file);
    int dataUnits =
        stream instanceof DFSStripedOutputStream
                && at.files().getFileStatus(at.path()) instanceof HdfsFileStatus status
            ? status.getErasureCodingPolicy().getNumDataUnits()
            : 1;
    HdfsWrite write =
        new HdfsWrite(
            bad,
            replication,
            at.files().getDefaultReplication(at.path()),
            dataUnits,
            () -> HdfsInternals.dropFromPipeline(stream, bad::contains));
    files.put(stream.getFileId(), write);
    underReplicated.opened(file, write);
    start();
    return new Watched(
        write,
        () -> {
          files.remove(stream.getFileId());
          underReplicated.closed(file, write);
          note(write.suspects(0));
        });
  }

  private synchronized void start() {
    if (ticks == null && !closed) {
      RUNNING.add(this);
      ticks =
          TIMER.scheduleWithFixedDelay(this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void note(HdfsWrite.Suspects pipeline) {
    if (!pipeline.nodes().isEmpty() && (pipeline.stalled() || !suspects.stalled())) {
      suspects = pipeline;
    }
  }

  /** Counts ticks instead of reading the clock, so that a pause of the process is no slow write. */
  private void tick() {
    for (PipelineListener file : files.values()) {
      if (file instanceof HdfsWrite write) {
        note(write.suspects(TICK_MILLIS));
      }
    }
    if (testing) {
      return;
    }
    HdfsWrite.Suspects pipeline = suspects;
    if (!pipeline.nodes().isEmpty() && System.nanoTime() - quietUntilNanos >= 0) {
      suspects = HdfsWrite.Suspects.NONE;
      test(() -> compare(pipeline.nodes(), pipeline.stalled()));
    } else {
      bad.claimRetest(fileSystem.getUri()).ifPresent(last -> test(() -> probes.retest(last)));
    }
    List<Path> due = testing ? List.of() : underReplicated.due();
    if (!due.isEmpty()) {
      test(() -> underReplicated.look(fileSystem, due));
    }
  }

  private void compare(List<DatanodeInfo> pipeline, boolean stalled) throws IOException {
    List<DatanodeInfo> nodes =
        Stream.concat(pipeline.stream(), replication.known().stream())
            .distinct()
            .limit(Math.max(COMPARED, pipeline.size()))
            .toList();
    if (nodes.size() > 1 && pipeline.stream().noneMatch(bad::contains)) {
      quietUntilNanos = System.nanoTime() + QUIET_NANOS;
      if (probes.compare(nodes, stalled)) {
        quietUntilNanos = System.nanoTime();
      }
    }
  }

  private interface Test {
    void run() throws IOException;
  }

  private void test(Test test) {
    testing = true;
    TESTS.execute(
        () -> {
          try {
            test.run();
          } catch (IOException e) {
            LOG.debug("the DataNodes of {} cannot be tested", root, e);
          } finally {
            testing = false;
          }
        });
  }

  @Override
  public synchronized void close() {
    closed = true;
    RUNNING.remove(this);
    if (ticks != null) {
      ticks.cancel(false);
    }
  }
}
