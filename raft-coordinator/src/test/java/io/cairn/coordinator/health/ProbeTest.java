package io.cairn.coordinator.health;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeTest {
  private final AtomicLong nanos = new AtomicLong(1);

  private interface Answer {
    boolean exists() throws Exception;
  }

  private Probe probe(Answer answer) {
    BlobStore store =
        (BlobStore)
            Proxy.newProxyInstance(
                BlobStore.class.getClassLoader(),
                new Class<?>[] {BlobStore.class},
                (proxy, method, arguments) -> answer.exists());
    return Probe.ofStore(store, nanos::get);
  }

  private void pass(long seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void aStoreThatAnswersIsNoTroubleWhetherTheFileIsThereOrNot() {
    Probe probe = Probe.ofStore(new InMemoryBlobStore(), nanos::get);
    probe.ask();
    pass(100);
    assertNull(probe.trouble());
  }

  @Test
  void oneFailureIsForgivenAndTwoAreToldWithTheirCause() {
    Probe probe =
        probe(
            () -> {
              throw new IOException("connection refused");
            });
    probe.ask();
    assertNull(probe.trouble());
    pass(2);
    probe.ask();
    assertEquals(new ReplicaInfo.Trouble(2_000, "connection refused"), probe.trouble());
  }

  @Test
  void aStoreThatWasEmptiedIsTold() {
    boolean[] there = {true};
    Probe probe = probe(() -> there[0]);
    probe.ask();
    there[0] = false;
    probe.ask();
    probe.ask();
    assertEquals(new ReplicaInfo.Trouble(0, "its file _owner is gone"), probe.trouble());
  }

  @Test
  void aDiskThatTakesNothingIsToldAtOnceAndWellAgainWhenItDoes(@TempDir Path root)
      throws Exception {
    Path directory = root.resolve("data");
    Probe probe = Probe.ofDisk(directory, nanos::get);
    probe.ask();
    assertEquals(new ReplicaInfo.Trouble(0, "NoSuchFileException"), probe.trouble());
    Files.createDirectory(directory);
    probe.ask();
    assertNull(probe.trouble());
    assertArrayEquals(new String[0], directory.toFile().list());
  }

  @Test
  void aStoreThatHangsIsToldWhileItHangs() throws Exception {
    CountDownLatch asked = new CountDownLatch(1);
    CountDownLatch answers = new CountDownLatch(1);
    Probe probe =
        probe(
            () -> {
              asked.countDown();
              answers.await();
              return true;
            });
    Thread asks = new Thread(probe::ask);
    asks.start();
    asked.await();
    assertNull(probe.trouble());
    pass(4);
    assertNotNull(probe.trouble());
    assertEquals("it does not answer", probe.trouble().why());
    answers.countDown();
    asks.join();
    assertNull(probe.trouble());
  }
}
