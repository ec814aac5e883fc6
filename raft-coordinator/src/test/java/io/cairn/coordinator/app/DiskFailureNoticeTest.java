package io.cairn.coordinator.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DiskFailureNoticeTest {
  private final CompletableFuture<String> halted = new CompletableFuture<>();
  private final CompletableFuture<Void> heard = new CompletableFuture<>();

  @Test
  void haltsWhenTheOthersHaveHeardOfTheDisk() throws Exception {
    DiskFailureNotice word = waitingFor(Duration.ofHours(1));
    word.diskFailed("full", null);
    assertFalse(halted.isDone());
    heard.complete(null);
    assertEquals("full", halted.get(1, TimeUnit.MINUTES));
  }

  @Test
  void haltsAlsoWhenNobodyListens() throws Exception {
    waitingFor(Duration.ofMillis(1)).diskFailed("full", null);
    assertEquals("full", halted.get(1, TimeUnit.MINUTES));
  }

  @Test
  void aBrokenInvariantHaltsAtOnce() {
    waitingFor(Duration.ofHours(1)).halt("broken", null);
    assertEquals("broken", halted.getNow(""));
  }

  private DiskFailureNotice waitingFor(Duration longest) {
    DiskFailureNotice word = new DiskFailureNotice((what, cause) -> halted.complete(what), longest);
    word.notifyWith(() -> heard);
    return word;
  }
}
