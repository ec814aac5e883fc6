package io.cairn.storage.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.servers.MemoryS3;
import io.cairn.servers.MemoryS3.Fault;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.fs.s3a.impl.AWSClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class S3OutageIT {
  private static final int WRITERS = 8;
  private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** Twice what the pauses allow, and time for a busy machine. Pauses that double need more. */
  private static final long SOON_SECONDS = 20;

  @Test
  void afterAMinuteWithoutS3WhatWasBegunIsSoonDone() throws Exception {
    ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
    try (MemoryS3 s3 = MemoryS3.start();
        BlobStore store =
            BlobStores.open(URI.create("s3a://" + MemoryS3.BUCKET + "/x"), s3.client())) {
      store.create("warm").close();
      long begin = System.nanoTime();
      s3.faults(r -> System.nanoTime() - begin < OUTAGE_NANOS ? Fault.refusal(503) : Fault.NONE);
      List<Future<?>> written = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        String path = "f" + i;
        written.add(writers.submit(() -> write(store, path)));
      }
      long end = begin + OUTAGE_NANOS + TimeUnit.SECONDS.toNanos(SOON_SECONDS);
      for (Future<?> each : written) {
        each.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
      assertEquals(1 + WRITERS, s3.keys().size());
    } finally {
      writers.shutdownNow();
    }
  }

  /** Questions are to be answered within 8 s here, and S3 takes 12 for each object. */
  @Test
  void aSlowUploadIsNotGivenUpAsASlowAnswerWouldBe() throws IOException {
    AWSClientConfig.setMinimumOperationDuration(Duration.ofSeconds(1));
    try (MemoryS3 s3 = MemoryS3.start()) {
      Map<String, String> settings = new HashMap<>(s3.client());
      settings.put("fs.s3a.connection.request.timeout", "8s");
      AtomicInteger uploads = new AtomicInteger();
      s3.faults(
          request -> {
            if (!request.startsWith("PUT")) {
              return Fault.NONE;
            }
            uploads.incrementAndGet();
            return Fault.slow(Duration.ofSeconds(12));
          });
      try (BlobStore store =
          BlobStores.open(URI.create("s3a://" + MemoryS3.BUCKET + "/x"), settings)) {
        store.create("f").close();
      }
      assertEquals(1, uploads.get(), "the first is enough");
    } finally {
      AWSClientConfig.resetMinimumOperationDuration();
    }
  }

  private static Void write(BlobStore store, String path) throws IOException {
    store.create(path).close();
    return null;
  }
}
