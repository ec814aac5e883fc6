package io.cairn.chaos.hdfs;

import io.cairn.cli.hdfs.HdfsServers;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.SegmentUploader;
import io.cairn.storage.snapshot.UploadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uploads to a real NameNode and a real DataNode, one of which is killed or stopped at a random
 * point of each. Every checkpoint completes and restores byte for byte, or is aborted with its
 * reason; afterwards nothing is left but what is retained.
 */
@Tag("full")
class HdfsFaultsIT {
  private static final int UPLOADS = 50;

  static final UploadSettings RETRYING =
      new UploadSettings(16 << 20, 2, 2 << 20, Duration.ofMillis(100), Duration.ofSeconds(2));

  @TempDir Path dir;

  @Test
  void everyUploadCompletesOrIsAborted() throws Exception {
    long seed = Long.getLong("cairn.test.seed", System.nanoTime());
    System.out.println("seed " + seed + " (replay: -Dcairn.test.args=-Dcairn.test.seed=" + seed);
    Random random = new Random(seed);
    Map<String, String> client = Map.of("dfs.replication", "1", "dfs.blocksize", "1048576");
    try (HdfsServers servers = HdfsServers.start(dir.resolve("hdfs"), Map.of());
        BlobStore store = BlobStores.open(servers.uri().resolve("/cairn"), client);
        SegmentUploader uploader = new SegmentUploader(store, RETRYING)) {
      uploader.start();
      new UploadsUnderFault(dir, store, uploader)
          .run(UPLOADS, random, () -> HdfsFault.draw(random, servers), servers::awaitWritable);
    }
  }
}
