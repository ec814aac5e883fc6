package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.DFSTestUtil;
import org.apache.hadoop.hdfs.MiniDFSCluster;
import org.apache.hadoop.hdfs.protocol.ExtendedBlock;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.datanode.ReplicaInPipeline;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Open files on a real NameNode and three real DataNodes. {@link SickDataNodesIT} has those that
 * hang.
 */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OpenFilesIT {
  private static final int UNIT = OpenFile.SYNC_UNIT;
  private static MiniHdfs hdfs;

  private final byte[] content = new byte[40 * UNIT];
  private final String root = "/" + UUID.randomUUID();

  @BeforeAll
  static void start() {
    hdfs =
        MiniHdfs.start(
            Map.of("dfs.heartbeat.interval", "1", "ipc.client.connect.retry.interval", "100"));
  }

  @AfterAll
  static void stop() {
    hdfs.close();
  }

  @BeforeEach
  void fill() {
    new Random(1).nextBytes(content);
  }

  private BlobStore open(Map<String, String> settings) throws IOException {
    return BlobStores.open(hdfs.uri(root), settings);
  }

  private void append(OpenFile out, int from, int until) throws IOException {
    for (int unit = from; unit < until; unit++) {
      out.write(content, unit * UNIT, UNIT);
      out.sync();
    }
  }

  private void assertHas(BlobStore reader, int units) throws IOException {
    try (BlobInput in = reader.openSealed("a.open")) {
      byte[] read = new byte[units * UNIT];
      assertTrue(in.length() >= read.length, in.length() + " bytes");
      in.readFully(0, read, 0, read.length);
      assertArrayEquals(Arrays.copyOf(content, read.length), read);
    }
  }

  @Test
  void eachSyncIsVisibleToAnotherClientAlsoAcrossBlocks() throws IOException {
    try (BlobStore writer = open(Map.of("dfs.blocksize", Integer.toString(4 * UNIT)));
        BlobStore reader = open(Map.of());
        OpenFile out = AppendingStore.createOpen(writer, "a.open").orElseThrow()) {
      for (int units = 1; units <= 10; units++) {
        append(out, units - 1, units);
        assertHas(reader, units);
      }
    }
  }

  /**
   * The last DataNode of a pipeline shows an append before the others do, and each reader asks a
   * random one for the length. A slow DataNode makes that moment last for seconds.
   */
  @Test
  @Order(1) // Just after a restart of the DataNodes, a pipeline may be too short.
  void aStreamHasTheLengthOfItsFileWhileTheDataNodesDisagree() throws IOException {
    try (BlobStore store = open(Map.of());
        OpenFile out = AppendingStore.createOpen(store, "a.open").orElseThrow()) {
      append(out, 0, 2);
      ExtendedBlock block =
          DFSTestUtil.getFirstBlock(hdfs.servers().getFileSystem(), new Path(root, "a.open"));
      List<ReplicaInPipeline> replicas =
          hdfs.servers().getDataNodes().stream()
              .map(node -> replica(node, block))
              .filter(Objects::nonNull) // The pipeline need not have every DataNode.
              .toList();
      assertFalse(replicas.isEmpty());
      try (BlobInput in = store.open("a.open")) {
        replicas.forEach(replica -> replica.setBytesAcked(UNIT));
        try (InputStream stream = in.stream(8)) {
          assertArrayEquals(Arrays.copyOfRange(content, 8, 2 * UNIT), stream.readAllBytes());
        } finally {
          replicas.forEach(replica -> replica.setBytesAcked(2 * UNIT));
        }
      }
    }
  }

  @SuppressWarnings("deprecation") // The other ways to a replica return a copy.
  private static ReplicaInPipeline replica(DataNode node, ExtendedBlock block) {
    return (ReplicaInPipeline)
        node.getFSDataset().getReplica(block.getBlockPoolId(), block.getBlockId());
  }

  @Test
  void syncsGoOnWithoutANameNodeAndSurviveItsRestart() throws IOException {
    try (BlobStore store = open(Map.of());
        OpenFile out = AppendingStore.createOpen(store, "a.open").orElseThrow()) {
      append(out, 0, 1);
      hdfs.servers().shutdownNameNode(0);
      try {
        append(out, 1, 30);
      } finally {
        hdfs.servers().restartNameNode(0, true);
      }
      append(out, 30, 40);
      reconnect(store);
    }
    try (BlobStore reader = open(Map.of())) {
      assertHas(reader, 40);
    }
  }

  /** The first call after a restart of the NameNode may fail on the old connection. */
  private static void reconnect(BlobStore store) throws IOException {
    try {
      assertTrue(store.exists("a.open"));
    } catch (IOException oldConnection) {
      assertTrue(store.exists("a.open"));
    }
  }

  @Test
  void theSyncedBytesOfADeadWriterSurviveARestartOfAllDataNodes() throws IOException {
    MiniDFSCluster servers = hdfs.servers();
    try (BlobStore writer = open(Map.of());
        BlobStore reader = open(Map.of())) {
      OpenFile out = AppendingStore.createOpen(writer, "a.open").orElseThrow();
      append(out, 0, 5);
      // The writer falls silent in an append.
      out.write(content, 5 * UNIT, 100);
      List<MiniDFSCluster.DataNodeProperties> stopped =
          List.of(servers.stopDataNode(0), servers.stopDataNode(0), servers.stopDataNode(0));
      for (MiniDFSCluster.DataNodeProperties node : stopped) {
        assertTrue(servers.restartDataNode(node, true));
      }
      servers.waitActive();
      servers.triggerBlockReports();

      assertHas(reader, 5);

      assertTrue(servers.getFileSystem().isFileClosed(new Path(root, "a.open")));
    }
  }

  @Test
  void anErasureCodedDirectoryHasNoOpenFiles() throws IOException {
    var files = hdfs.servers().getFileSystem();
    files.mkdirs(new Path(root));
    files.enableErasureCodingPolicy("XOR-2-1-1024k");
    files.setErasureCodingPolicy(new Path(root), "XOR-2-1-1024k");
    try (BlobStore store = open(Map.of())) {
      assertEquals(Optional.empty(), AppendingStore.createOpen(store, "a.open"));
      assertEquals(List.of(), store.list(""));
    }
  }
}
