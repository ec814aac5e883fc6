package io.cairn.chaos.hdfs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads that a NameNode answers which follows the active one, and is behind. */
@Tag("full")
class ObserverReadsIT {
  private static final int ROUNDS = 3;

  @TempDir Path dir;

  @Test
  void whatAnotherClientHasWrittenIsNeverCalledAbsent() throws Exception {
    try (HdfsPair pair = HdfsPair.start(dir.resolve("hdfs"))) {
      pair.observe();
      try (BlobStore writer = open(pair);
          BlobStore reader = open(pair)) {
        for (int i = 0; i < ROUNDS; i++) {
          String file = "d/" + i;
          assertFalse(reader.exists(file));
          writer.create(file).close();
          assertTrue(reader.exists(file), file);
          writer.create(file + "-b").close();
          reader.open(file + "-b").close();
          writer.create(file + "-c").close();
          assertEquals(3 * (i + 1), reader.list("d").size());
        }
      }
    }
  }

  private static BlobStore open(HdfsPair pair) throws IOException {
    return BlobStores.open(
        URI.create(pair.uri() + "/cairn"),
        Map.of(
            BlobStores.HADOOP_CONF_DIR,
            pair.context().toString(),
            "dfs.replication",
            "1",
            "dfs.client.failover.proxy.provider.pair",
            "org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider"));
  }
}
