package io.cairn.chaos.hdfs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.store.BlobOwnership;
import io.cairn.coordinator.leader.store.ForeignStoreException;
import io.cairn.servers.S3Server;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.snapshot.SegmentUploader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** As {@link HdfsFaultsIT}, on an S3 server that is cut off at a random point of each upload. */
@Tag("full")
class S3FaultsIT {
  private static final int SHORT_RUN = 4;
  private static final int FULL_RUN = 50;
  private static final int FOUNDERS = 4;

  @TempDir static Path dir;
  private static S3Server server;

  @BeforeAll
  static void start() throws Exception {
    Assumptions.assumeTrue(S3Server.possible(), "no network namespace can be made here");
    server = S3Server.start(dir);
  }

  @AfterAll
  static void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  /** Ends all connections when so much of an upload is done, and lets none in for a while. */
  private static final class Cut implements UploadsUnderFault.UploadFault {
    private final double share;
    private final long millis;
    private final CountDownLatch due = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean reached;

    Cut(Random random) {
      share = random.nextDouble();
      millis = random.nextInt(4_000);
    }

    @Override
    public void progress(long done, long total) {
      if (done >= share * total) {
        due.countDown();
      }
    }

    @Override
    public void inject() throws Exception {
      if (due.await(60, TimeUnit.SECONDS)) {
        server.cut();
        reached = true;
        boolean unused = ended.await(millis, TimeUnit.MILLISECONDS);
        server.mend();
      }
    }

    @Override
    public void checkpointEnded() {
      ended.countDown();
    }

    @Override
    public boolean reached() {
      return reached;
    }

    @Override
    public String toString() {
      return "cut off for " + millis + " ms at most, at " + Math.round(share * 100) + " %";
    }
  }

  @Test
  void someUploads() throws Exception {
    run(SHORT_RUN);
  }

  @Test
  @Tag("full")
  void fiftyUploads() throws Exception {
    run(FULL_RUN);
  }

  private void run(int uploads) throws Exception {
    long seed = Long.getLong("cairn.test.seed", System.nanoTime());
    System.out.println("seed " + seed + " (replay: -Dcairn.test.args=-Dcairn.test.seed=" + seed);
    Random random = new Random(seed);
    try (BlobStore store = open("/uploads-" + uploads);
        SegmentUploader uploader = new SegmentUploader(store, HdfsFaultsIT.RETRYING)) {
      uploader.start();
      new UploadsUnderFault(dir.resolve("uploads-" + uploads), store, uploader)
          .run(uploads, random, () -> new Cut(random), () -> {});
    }
  }

  private static BlobStore open(String path) throws IOException {
    return BlobStores.open(URI.create("s3a://" + S3Server.BUCKET + path), server.client());
  }

  @Test
  void ofClustersThatAreFoundedAtOnceOnOneRootOneOwnsIt() throws Exception {
    ExecutorService founders = Executors.newFixedThreadPool(FOUNDERS);
    try {
      List<Future<Boolean>> claims = new ArrayList<>();
      for (int i = 0; i < FOUNDERS; i++) {
        String cluster = "cluster-" + i;
        claims.add(founders.submit(() -> owns(cluster)));
      }
      int owners = 0;
      for (Future<Boolean> claim : claims) {
        owners += claim.get(60, TimeUnit.SECONDS) ? 1 : 0;
      }
      assertEquals(1, owners);
    } finally {
      founders.shutdownNow();
    }
  }

  private static boolean owns(String cluster) throws IOException {
    try (BlobStore store = open("/founded")) {
      new BlobOwnership(store).check(cluster);
      return true;
    } catch (ForeignStoreException another) {
      return false;
    }
  }
}
