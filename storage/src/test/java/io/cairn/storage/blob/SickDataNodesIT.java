package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.protocol.ExtendedBlock;
import org.apache.hadoop.hdfs.server.blockmanagement.BlockInfo;
import org.apache.hadoop.hdfs.server.common.AutoCloseDataSetLock;
import org.apache.hadoop.hdfs.server.common.DataNodeLockManager;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.datanode.DataNodeFaultInjector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * One or two of three real DataNodes hang or fail, while the servers have their default timeouts.
 */
@Tag("slow")
class SickDataNodesIT {
  private static final int HALF = 1 << 20;
  private static final BadDataNodes BAD = BadDataNodes.OF_PROCESS;

  /** A client that has to wait for its timeouts then outlasts the test. */
  private static final Map<String, String> PATIENT =
      Map.of(
          "dfs.client.socket-timeout", "3600000", "dfs.datanode.socket.write.timeout", "3600000");

  private static MiniHdfs hdfs;

  private final Set<DataNode> hanging = ConcurrentHashMap.newKeySet();
  private final Set<DataNode> failing = ConcurrentHashMap.newKeySet();
  private final AtomicInteger packets = new AtomicInteger();
  private final byte[] content = new byte[2 * HALF];
  private final String root = "/" + UUID.randomUUID();
  private BlobStore store;

  /** The DataNodes that hang have so many disks. They take blocks in turn, and the first hangs. */
  private volatile int disks = 1;

  private final AtomicInteger blocks = new AtomicInteger();
  private final ThreadLocal<Integer> disk =
      ThreadLocal.withInitial(() -> blocks.getAndIncrement() % disks);

  /** The NameNode does not add replicas later, so the tests see those that were written. */
  @BeforeAll
  static void start() {
    hdfs =
        MiniHdfs.start(
            Map.of(
                "dfs.namenode.redundancy.interval.seconds",
                "3600",
                "dfs.namenode.redundancy.considerLoad",
                "false"));
  }

  @AfterAll
  static void stop() {
    DataNodeFaultInjector.set(new DataNodeFaultInjector());
    hdfs.close();
  }

  @BeforeEach
  void open() throws IOException {
    new Random(1).nextBytes(content);
    store = BlobStores.open(hdfs.uri(root), PATIENT);
    DataNodeFaultInjector.set(
        new DataNodeFaultInjector() {
          @Override
          public void delayWriteToDisk() {
            ThreadGroup group = Thread.currentThread().getThreadGroup();
            packets.incrementAndGet();
            while (hanging.stream().anyMatch(node -> threadsOf(node).equals(group))
                && disk.get() == 0) {
              LockSupport.parkNanos(20_000_000);
            }
            if (failing.stream().anyMatch(node -> threadsOf(node).equals(group))) {
              throw new IllegalStateException("a planted failure");
            }
          }
        });
  }

  @AfterEach
  void aDataNodeThatHasRecoveredIsUsedAgain() throws IOException {
    hanging.clear();
    failing.clear();
    await(
        () -> {
          BAD.needed();
          return BAD.all().isEmpty();
        });
    write("after");
    assertEquals(3, holders("after").size());
    assertEquals(List.of(), BlobStores.warnings());
    store.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void theRightDataNodeIsDroppedWhereverItIsInThePipeline(int position) throws IOException {
    DataNode victim;
    try (BlobOutput out = begin("first")) {
      victim = pipeline("first").get(position);
      hanging.add(victim);
      out.write(content, HALF, HALF);
    }
    assertAvoided(victim, "first");
  }

  @Test
  void aDataNodeWithOneHungDiskOfSeveralIsAvoidedAndFailsItsNextTest() throws IOException {
    DataNode victim = hdfs.servers().getDataNodes().get(1);
    disks = 4;
    hanging.add(victim);
    write("first");
    assertAvoided(victim, "first");

    int tested = blocks.get();
    BAD.needed();
    await(() -> blocks.get() >= tested + disks || BAD.all().isEmpty());
    assertEquals(1, BAD.all().size());
  }

  @Test
  void aDataNodeThatHangsBeforeAPipelineIsSetUpIsAvoided() throws IOException {
    write("old");
    DataNode victim = hdfs.servers().getDataNodes().get(1);
    AutoCloseDataSetLock frozen =
        victim.getDataSetLockManager().writeLock(DataNodeLockManager.LockLevel.BLOCK_POOl, pool());
    try {
      write("first");
      for (int i = 0; i < 20; i++) {
        assertReadable("old");
      }
    } finally {
      frozen.close();
    }
    assertAvoided(victim, "first");
  }

  @Test
  void aFileThatIsLeftWithOneReplicaIsRefusedWhileDataNodesMayBeHealthy() throws IOException {
    BlobOutput out = begin("first");
    failing.addAll(pipeline("first").subList(1, 3));
    out.write(content, HALF, HALF);

    String refusal = assertThrows(IOException.class, out::close).getMessage();

    assertTrue(refusal.matches("the store is unavailable: .*single replica.*"), refusal);
    assertFalse(store.exists("first"));
    failing.clear();
    write("first");
    assertTrue(holders("first").size() >= 2);
  }

  @Test
  void theLastHealthyDataNodeTakesFilesWithAWarning() throws IOException {
    hanging.addAll(hdfs.servers().getDataNodes().subList(0, 2));
    assertThrows(IOException.class, () -> write("first"));

    write("again");

    assertEquals(List.of(hdfs.servers().getDataNodes().get(2)), holders("again"));
    assertEquals(
        List.of("keeps new files without redundancy", "is avoided", "is avoided"),
        BlobStores.warnings().stream().map(StoreWarning::what).toList());
  }

  @Test
  void aHangingDataNodeIsDroppedFromThePipelineOfAnOpenFile() throws IOException {
    DataNode victim;
    try (OpenFile out = beginOpen("first.open")) {
      victim = pipeline("first.open").get(1);
      hanging.add(victim);
      out.write(content, HALF, HALF);
      out.sync();
      assertReadable("first.open");
    }
    assertAvoided(victim, "first.open");
  }

  @Test
  void aSyncOnOneReplicaIsRefusedButTheEarlierBytesStay() throws IOException {
    OpenFile out = beginOpen("first.open");
    failing.addAll(pipeline("first.open").subList(1, 3));
    out.write(content, HALF, HALF);

    String refusal = assertThrows(IOException.class, out::sync).getMessage();
    out.abort();

    assertTrue(refusal.contains("single replica"), refusal);
    assertTrue(hdfs.servers().getFileSystem().isFileClosed(new Path(root, "first.open")));
    assertReadable("first.open");
  }

  private OpenFile beginOpen(String file) throws IOException {
    OpenFile out = AppendingStore.createOpen(store, file).orElseThrow();
    out.write(content, 0, HALF);
    out.sync();
    return out;
  }

  @Test
  void aSiteThatAsksForOneReplicaGetsItWithoutAWarning() throws IOException {
    try (BlobStore single = BlobStores.open(hdfs.uri(root), Map.of("dfs.replication", "1"))) {
      try (BlobOutput out = single.create("one")) {
        out.write(content);
      }
      assertEquals(1, holders("one").size());
      assertEquals(List.of(), BlobStores.warnings());
    }
  }

  @Test
  void whatTroublesAllDataNodesBlamesNone() throws IOException {
    failing.addAll(hdfs.servers().getDataNodes());
    Map<Long, PipelineListener> files = new ConcurrentHashMap<>();
    URI uri = hdfs.uri(root);
    try (HadoopClient client = new HadoopClient(uri, new Configuration(), files, true)) {
      DataNodeProbes probes = new DataNodeProbes(client, new Path(uri), files, BAD, Runnable::run);
      List<DatanodeInfo> all = List.of(hdfs.servers().getFileSystem().getDataNodeStats());
      assertFalse(probes.compare(all, true));
      failing.remove(hdfs.servers().getDataNodes().get(0));
      write("empty", 0);
      assertTrue(probes.compare(all, false));
    }
  }

  @Test
  void testsLeaveNoSpaceReservedAtTheNameNode() throws IOException {
    Map<Long, PipelineListener> files = new ConcurrentHashMap<>();
    URI uri = hdfs.uri(root);
    try (HadoopClient client = new HadoopClient(uri, new Configuration(), files, true)) {
      DataNodeProbes probes = new DataNodeProbes(client, new Path(uri), files, BAD, Runnable::run);
      List<DatanodeInfo> all = List.of(hdfs.servers().getFileSystem().getDataNodeStats());
      int before = reservedBlocks(all);
      var unused = probes.compare(all, true);
      int after = reservedBlocks(all);
      assertTrue(after <= before, after + " blocks are reserved, and there were " + before);
    }
  }

  private static int reservedBlocks(List<DatanodeInfo> nodes) throws IOException {
    var manager = hdfs.servers().getNamesystem().getBlockManager().getDatanodeManager();
    int sum = 0;
    for (DatanodeInfo node : nodes) {
      sum += manager.getDatanode(node).getBlocksScheduled();
    }
    return sum;
  }

  private void assertAvoided(DataNode victim, String first) throws IOException {
    assertEquals(
        List.of("DataNode " + victim.getDatanodeId().getXferAddr()),
        BlobStores.warnings().stream().map(StoreWarning::subject).toList());
    write("second");
    for (String file : List.of(first, "second")) {
      assertEquals(
          hdfs.servers().getDataNodes().stream().filter(node -> node != victim).toList(),
          holders(file));
      assertReadable(file);
    }
  }

  private void assertReadable(String file) throws IOException {
    try (BlobInput in = store.open(file);
        InputStream all = in.stream(0)) {
      byte[] read = new byte[content.length];
      in.readFully(0, read, 0, read.length);
      assertArrayEquals(content, read);
      assertArrayEquals(content, all.readAllBytes());
    }
  }

  private void write(String file) throws IOException {
    write(file, content.length);
  }

  private void write(String file, int bytes) throws IOException {
    try (BlobOutput out = store.create(file)) {
      out.write(content, 0, bytes);
    }
  }

  /** Writes the first half of a file, and waits until it has a pipeline. */
  private BlobOutput begin(String file) throws IOException {
    BlobOutput out = store.create(file);
    out.write(content, 0, HALF);
    await(() -> packets.get() > 0);
    return out;
  }

  private static Object threadsOf(DataNode node) {
    return ReflectionSupport.tryToReadFieldValue(
            assertDoesNotThrow(() -> DataNode.class.getDeclaredField("threadGroup")), node)
        .getOrThrow(IllegalStateException::new);
  }

  private static String pool() {
    return hdfs.servers().getNamesystem().getBlockPoolId();
  }

  private BlockInfo block(String file) throws IOException {
    return hdfs.servers()
        .getNamesystem()
        .getFSDirectory()
        .getINode(root + "/" + file)
        .asFile()
        .getLastBlock();
  }

  private List<DataNode> pipeline(String file) throws IOException {
    return Stream.of(block(file).getUnderConstructionFeature().getExpectedStorageLocations())
        .map(one -> hdfs.servers().getDataNode(one.getDatanodeDescriptor().getIpcPort()))
        .toList();
  }

  private List<DataNode> holders(String file) throws IOException {
    ExtendedBlock block = new ExtendedBlock(pool(), block(file));
    return hdfs.servers().getDataNodes().stream()
        .filter(node -> node.getFSDataset().isValidBlock(block))
        .toList();
  }

  private static void await(BooleanSupplier condition) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "waited in vain");
      DataNodeProbes.pause(50);
    }
  }
}
