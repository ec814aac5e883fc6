package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FilterFileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.fs.viewfs.ViewFileSystemOverloadScheme;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.ViewDistributedFileSystem;
import org.apache.hadoop.hdfs.protocol.DatanodeInfo;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.datanode.metrics.DataNodeMetrics;
import org.apache.hadoop.ipc.RemoteException;
import org.apache.hadoop.metrics2.lib.MutableCounterLong;
import org.apache.hadoop.util.Progressable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.slf4j.LoggerFactory;

/** A site chooses the classes of its client of HDFS, with or without a mount table. */
@ExtendWith(MiniHdfs.Shared.class)
@Tag("slow")
class SiteClassesIT {
  private static final int BLOCK_BYTES = 1 << 16;
  private static final int REPLICAS = 3;
  private static final String TABLE = "fs.viewfs.mounttable.table.";

  /** The files that the site's classes have created. */
  private static final Set<String> SEEN = ConcurrentHashMap.newKeySet();

  private static final Map<String, Class<?>> CLASSES =
      Map.of(
          "plain", DistributedFileSystem.class,
          "overload", ViewFileSystemOverloadScheme.class,
          "view", ViewDistributedFileSystem.class,
          "own", Own.class,
          "own-view", OwnView.class,
          "filter", Filter.class);

  /** A subclass that notes its files, and drops the flags with which they are created. */
  public static class Own extends DistributedFileSystem {
    @Override
    public FSDataOutputStream create(
        Path file,
        FsPermission permission,
        EnumSet<CreateFlag> flags,
        int bufferBytes,
        short replication,
        long blockBytes,
        Progressable progress,
        Options.ChecksumOpt checksums)
        throws IOException {
      SEEN.add(file.getName());
      if (blockBytes < getConf().getLong("site.least.block.bytes", 0)) {
        throw new RemoteException(IOException.class.getName(), "the blocks are too small");
      }
      EnumSet<CreateFlag> plain = EnumSet.of(CreateFlag.CREATE);
      return super.create(
          file, permission, plain, bufferBytes, replication, blockBytes, progress, checksums);
    }
  }

  /** A subclass of a mount table that notes its files. */
  public static class OwnView extends ViewDistributedFileSystem {
    @Override
    public long getDefaultBlockSize(Path file) {
      SEEN.add(file.getName());
      return super.getDefaultBlockSize(file);
    }
  }

  /** A wrapper that shows what it wraps. */
  public static class Filter extends FilterFileSystem {
    public Filter() {
      super(new Own());
    }
  }

  /** A wrapper that does not show what it wraps. */
  public static class Opaque extends Filter {
    @Override
    public FileSystem getRawFileSystem() {
      return new DistributedFileSystem();
    }
  }

  private final MiniHdfs hdfs;
  private final String name = UUID.randomUUID().toString();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.cairn.storage.blob");

  SiteClassesIT(MiniHdfs hdfs) {
    this.hdfs = hdfs;
  }

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
  }

  @ParameterizedTest
  @CsvSource({
    "hdfs://table/mount, overload, plain, link",
    "hdfs://table/mount, overload, own, link",
    "hdfs://table/site, overload, plain, fallback",
    "/site, overload, plain, none",
    "hdfs://table/mount, view, plain, link",
    "hdfs://table/mount, view, own, fallback",
    "/site, view, plain, none",
    "hdfs://table/mount, own-view, plain, fallback",
    "viewfs://table/mount, own, plain, link",
    "viewfs://table/mount, overload, own, link",
    "/site, own, plain, none",
    "/site, filter, plain, none"
  })
  void filesAreDurableAndDataNodesAreWatched(
      String directory, String outer, String target, String links) throws Exception {
    Map<String, String> settings = new HashMap<>();
    settings.put("dfs.blocksize", Integer.toString(BLOCK_BYTES));
    settings.put("fs.hdfs.impl", CLASSES.get(outer).getName());
    settings.put("fs.viewfs.overload.scheme.target.hdfs.impl", CLASSES.get(target).getName());
    if (!links.equals("none")) {
      settings.put(TABLE + "link./mount", hdfs.uri("/site").toString());
      settings.put(TABLE + "link./other", "unknown://whose/connector/is/missing");
    }
    if (links.equals("fallback")) {
      settings.put(TABLE + "linkFallback", hdfs.uri("/").toString());
    }
    URI root = hdfs.uri(directory + "/" + name);

    writeAndPublish(root, settings);

    assertEquals((outer + target).matches(".*(own|filter).*"), SEEN.contains(name));
    assertTrue(passesItsTest(root, settings));
    assertEquals(List.of(), warnings());
  }

  @Test
  void aClassThatCannotBeWatchedIsNamedOnce() throws Exception {
    Map<String, String> settings =
        Map.of("fs.hdfs.impl", Opaque.class.getName(), "dfs.blocksize", "" + BLOCK_BYTES);

    writeAndPublish(hdfs.uri("/site/" + name), settings);

    assertEquals(1, warnings().size(), warnings().toString());
    assertTrue(warnings().get(0).contains(Opaque.class.getName()), warnings().get(0));
  }

  @Test
  void dataNodesAreTestedWhereSmallBlocksAreRefused() throws IOException {
    assertTrue(
        passesItsTest(
            hdfs.uri("/site/" + name),
            Map.of("fs.hdfs.impl", Own.class.getName(), "site.least.block.bytes", "33554432")));
    assertEquals(List.of(), warnings());
  }

  @Test
  void testsThatCannotBeWrittenAreReportedOnce() throws IOException {
    hdfs.setQuota("/site/" + name, 100, 1);

    assertFalse(passesItsTest(hdfs.uri("/site/" + name), Map.of()));

    assertEquals(1, warnings().size(), warnings().toString());
    assertTrue(warnings().get(0).matches("DataNodes cannot be tested.*quota.*"), warnings().get(0));
  }

  private void writeAndPublish(URI root, Map<String, String> settings) throws Exception {
    long before = fsyncs();
    try (BlobStore store = BlobStores.open(root, settings)) {
      try (BlobOutput out = store.create(name)) {
        out.write(new byte[2 * BLOCK_BYTES]);
      }
      assertTrue(fsyncs() - before >= 2 * REPLICAS, "each replica of each block is synced");
      store.publish(name, "done/a");
      store.create("second").close();
      assertThrows(FileAlreadyExistsException.class, () -> store.create("second"));
      assertThrows(FileAlreadyExistsException.class, () -> store.publish("second", "done/a"));
      try (BlobInput in = store.openSealed("done/a")) {
        assertEquals(2 * BLOCK_BYTES, in.length());
      }
      assertEquals(List.of(new BlobInfo("done/a", 2 * BLOCK_BYTES, false)), store.list("done"));
      assertEquals("done/a", store.listForeign("done").get(0).path());
      assertTrue(hdfs.servers().getFileSystem().exists(new Path("/site/" + name + "/done/a")));
      assertTrue(store.deleteTree("done"));
      assertFalse(store.exists("done/a"));
    }
  }

  /** Returns whether a healthy DataNode that counts as bad is acquitted by its tests. */
  private boolean passesItsTest(URI root, Map<String, String> settings) throws IOException {
    Map<Long, PipelineListener> files = new ConcurrentHashMap<>();
    Configuration configuration = HadoopSettings.of(settings, Map.of());
    DatanodeInfo node = hdfs.servers().getFileSystem().getDataNodeStats()[0];
    BadDataNodes bad = new BadDataNodes(() -> 0);
    BadDataNodes.Failure failure = new BadDataNodes.Failure(root, node, "planted", Long.MAX_VALUE);
    bad.failed(failure);
    log.list.removeIf(line -> line.getFormattedMessage().contains("planted"));
    try (HadoopClient client = new HadoopClient(root, configuration, files, true)) {
      DataNodeProbes probes = new DataNodeProbes(client, new Path(root), files, bad, Runnable::run);
      for (int i = 0; i < 3; i++) {
        probes.retest(failure);
      }
    }
    return !bad.contains(node);
  }

  private List<String> warnings() {
    return log.list.stream()
        .filter(line -> line.getLevel().equals(Level.WARN))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  private long fsyncs() throws Exception {
    long sum = 0;
    for (DataNode node : hdfs.servers().getDataNodes()) {
      Object counter =
          ReflectionSupport.tryToReadFieldValue(
                  DataNodeMetrics.class.getDeclaredField("fsyncCount"), node.getMetrics())
              .get();
      sum += ((MutableCounterLong) counter).value();
    }
    return sum;
  }
}
