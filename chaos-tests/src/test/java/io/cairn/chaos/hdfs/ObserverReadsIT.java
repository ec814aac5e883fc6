package io.cairn.chaos.hdfs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.storage.blob.BlobInput;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads that an observer NameNode answers, which lags behind the active one. */
@Tag("full")
class ObserverReadsIT {
  private static final Map<String, String> LAGGING =
      Map.of(
          "dfs.namenode.state.context.enabled",
          "true",
          "dfs.ha.tail-edits.in-progress",
          "true",
          "dfs.ha.tail-edits.period",
          "1s");

  @TempDir Path dir;

  @Test
  void whatAnotherClientHasDoneIsSeenAtOnce() throws Exception {
    try (HdfsPair pair = HdfsPair.launch(dir.resolve("hdfs"), LAGGING)) {
      pair.observe();
      for (String root : List.of("hdfs://pair/data/direct", "viewfs://all/data/mounted")) {
        try (BlobStore writer = open(pair, root);
            BlobStore reader = open(pair, root)) {
          assertFalse(reader.exists("d/a"));
          try (BlobOutput out = writer.create("d/a")) {
            assertTrue(reader.exists("d/a"), root);
            out.write(new byte[1_000]);
          }
          try (BlobInput in = reader.openSealed("d/a")) {
            assertEquals(1_000, in.length(), root);
          }
          writer.create("d/b").close();
          assertEquals(2, reader.list("d").size(), root);
          writer.delete("d/a");
          assertFalse(reader.exists("d/a"), root);
        }
      }
    }
  }

  private static BlobStore open(HdfsPair pair, String root) throws IOException {
    Map<String, String> settings = new HashMap<>(pair.clientSettings());
    settings.put("fs.viewfs.mounttable.all.link./data", "hdfs://pair/data");
    settings.put(
        "dfs.client.failover.proxy.provider.pair",
        "org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider");
    return BlobStores.open(URI.create(root), settings);
  }
}
