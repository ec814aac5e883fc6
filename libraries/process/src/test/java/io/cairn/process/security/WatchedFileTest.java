package io.cairn.process.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.process.threads.Repeated;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class WatchedFileTest {
  @TempDir Path directory;

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void readersOfAFollowedFileKeepItsContentWhileTheDiskHangs() throws Exception {
    Path file = Files.writeString(directory.resolve("tokens"), "old");
    Semaphore begun = new Semaphore(0);
    Semaphore answers = new Semaphore(1);
    AtomicLong clock = new AtomicLong();
    WatchedFile.Reader<String> reader =
        path -> {
          begun.release();
          answers.acquireUninterruptibly();
          return Files.readString(path);
        };
    WatchedFile<String> watched = new WatchedFile<>(file, reader, clock::get);
    Files.writeString(file, "newer");
    Repeated.Running following = watched.follow();
    try {
      begun.acquire(2);
      clock.set(TimeUnit.MINUTES.toNanos(1));
      assertEquals("old", watched.current());
    } finally {
      answers.release();
      following.close();
    }
  }
}
