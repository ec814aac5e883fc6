package io.cairn.chaos.hdfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.hdfs.HdfsPair;
import io.cairn.cli.hdfs.HdfsProcesses;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.SegmentUploader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uploads to a pair of NameNodes, named by a directory of Hadoop's configuration. The active one is
 * killed in the middle of each, and the other takes over: every checkpoint completes.
 */
@Timeout(value = 8, unit = TimeUnit.MINUTES)
@Tag("full")
class HdfsPairIT {
  private static final int ROUNDS = 3;

  @TempDir Path dir;

  /** The active NameNode dies at half of an upload, and the standby takes over. */
  private static final class FailOver implements UploadsUnderFault.UploadFault {
    private final HdfsPair pair;
    private final CountDownLatch half = new CountDownLatch(1);
    private volatile boolean reached;

    FailOver(HdfsPair pair) {
      this.pair = pair;
    }

    @Override
    public void progress(long done, long total) {
      if (2 * done >= total) {
        half.countDown();
      }
    }

    @Override
    public void inject() throws Exception {
      if (half.await(60, TimeUnit.SECONDS)) {
        pair.kill(pair.active());
        pair.failOver();
        reached = true;
      }
    }

    @Override
    public void checkpointEnded() {}

    @Override
    public boolean reached() {
      return reached;
    }

    @Override
    public String toString() {
      return "kill the active NameNode, " + pair.active();
    }
  }

  @Test
  void aCheckpointOutlivesTheActiveNameNode() throws Exception {
    Random random = new Random(1);
    try (HdfsPair pair = HdfsPair.launch(dir.resolve("hdfs"), Map.of());
        BlobStore store =
            BlobStores.open(
                URI.create(pair.uri() + "/cairn"),
                Map.of(BlobStores.HADOOP_CONF_DIR, siteOf(pair), "dfs.blocksize", "1048576"));
        SegmentUploader uploader = new SegmentUploader(store, HdfsFaultsIT.RETRYING)) {
      uploader.start();
      UploadsUnderFault uploads = new UploadsUnderFault(dir, store, uploader);
      for (int round = 0; round < ROUNDS; round++) {
        CheckpointId id = uploads.checkpoint(random, new FailOver(pair));
        pair.start(pair.standby());
        uploads.restore(id);
      }
      assertEquals(ROUNDS, uploads.reached(), "each kill met an upload");
      assertEquals(ROUNDS, uploads.completed(), "each checkpoint outlived it");
      uploads.cleanUp();
    }
  }

  private String siteOf(HdfsPair pair) throws IOException {
    HdfsProcesses.write(pair.clientSettings(), dir.resolve("hdfs-site.xml"));
    return dir.toString();
  }
}
