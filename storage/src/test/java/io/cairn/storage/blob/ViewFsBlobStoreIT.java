package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** HDFS behind a mount table. */
@ExtendWith(MiniHdfs.Shared.class)
@Tag("full")
class ViewFsBlobStoreIT extends BlobStoreContract {
  private static final int BLOCK_BYTES = 1 << 16;
  private static final int BLOCKS = 3;

  /** The counters are read each second: see {@code hadoop-metrics2.properties}. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static BlobStore store;

  @BeforeAll
  static void open(MiniHdfs hdfs) throws IOException {
    store =
        BlobStores.open(
            URI.create("viewfs://mounts/cairn/view"),
            Map.of(
                "fs.viewfs.mounttable.mounts.link./cairn",
                hdfs.uri("/mounted").toString(),
                "dfs.blocksize",
                Integer.toString(BLOCK_BYTES)));
  }

  @AfterAll
  static void close() throws IOException {
    store.close();
  }

  @Override
  BlobStore store() {
    return store;
  }

  @Test
  void everyBlockIsOnItsDisksWhenTheFileIsClosed() throws Exception {
    long before = fsyncs();
    try (BlobOutput out = store.create("blocks")) {
      out.write(new byte[BLOCKS * BLOCK_BYTES]);
    }
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (fsyncs() - before < BLOCKS && System.nanoTime() < deadline) {
      Thread.sleep(100);
    }
    assertTrue(fsyncs() - before >= BLOCKS, before + " and then " + fsyncs());
  }

  /** Of all DataNodes, which are in this process. */
  private static long fsyncs() throws JMException {
    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
    long sum = 0;
    for (ObjectName node :
        beans.queryNames(new ObjectName("Hadoop:service=DataNode,name=DataNodeActivity*"), null)) {
      sum += ((Number) beans.getAttribute(node, "FsyncCount")).longValue();
    }
    return sum;
  }
}
