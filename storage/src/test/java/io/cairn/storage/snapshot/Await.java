package io.cairn.storage.snapshot;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for what another thread does. */
final class Await {

  private Await() {}

  /** Returns when the condition has held once; fails after two minutes. */
  static void until(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() < deadline, "not within two minutes");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  /**
   * Returns when the uploader has nothing left to do. Only then it is certain which files are left:
   * one whose upload was cancelled may be begun after that yet, and removed again.
   */
  static void untilIdle(SegmentUploader uploader) {
    until(() -> uploader.unfinished() == 0);
  }
}
