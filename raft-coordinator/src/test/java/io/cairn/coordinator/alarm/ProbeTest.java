package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.leader.Scenario;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.process.health.Reading;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.blob.StoreOwner;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeTest {
  private final AtomicLong nanos = new AtomicLong(1);

  private interface Obstacle {
    void meet() throws Exception;
  }

  /** Returns the probe of a store without an owner, whose calls first meet this obstacle. */
  private Probe probe(Obstacle obstacle) {
    BlobStore store =
        (BlobStore)
            Proxy.newProxyInstance(
                BlobStore.class.getClassLoader(),
                new Class<?>[] {BlobStore.class},
                (proxy, method, arguments) -> {
                  obstacle.meet();
                  throw new NoSuchFileException(StoreOwner.PATH);
                });
    return Probe.ofStore(store, ClusterState::empty, nanos::get);
  }

  private void pass(long seconds) {
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  void aStoreThatAnswersIsNoTroubleWhetherTheFileIsThereOrNot() {
    Probe probe = Probe.ofStore(new InMemoryBlobStore(), ClusterState::empty, nanos::get);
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
  void theAlarmStaysWhileNineOfTenRequestsAreRefused() {
    AtomicLong requests = new AtomicLong();
    Probe probe =
        probe(
            () -> {
              if (requests.incrementAndGet() % 10 != 0) {
                throw new IOException("slow down");
              }
            });
    while (requests.get() < 100) {
      probe.ask();
      pass(2);
      assertNotNull(probe.trouble());
    }
  }

  @Test
  void aStoreThatWasEmptiedIsTold() throws IOException {
    BlobStore store = new InMemoryBlobStore();
    try (BlobOutput out = store.create(StoreOwner.PATH)) {
      out.write(new byte[] {'c'}, 0, 1);
    }
    Probe probe = Probe.ofStore(store, ClusterState::empty, nanos::get);
    probe.ask();
    assertEquals(StoreOwner.read(store), probe.owner());
    store.delete(StoreOwner.PATH);
    probe.ask();
    assertEquals("", probe.owner());
    pass(2);
    probe.ask();
    assertEquals(new ReplicaInfo.Trouble(2_000, "its file _owner is gone"), probe.trouble());
  }

  @Test
  void aDiskThatTakesNothingIsToldAtOnceAndWellAgainAfterTenWrites(@TempDir Path root)
      throws Exception {
    Path directory = root.resolve("data");
    Probe probe = Probe.ofDisk(directory, nanos::get);
    probe.ask();
    Files.createDirectory(directory);
    for (int i = 0; i < 10; i++) {
      assertEquals("NoSuchFileException", probe.trouble().why());
      probe.ask();
    }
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
            });
    Thread asks = new Thread(probe::ask);
    asks.start();
    asked.await();
    pass(2);
    assertNull(probe.trouble());
    pass(2);
    assertEquals(new ReplicaInfo.Trouble(4_000, "it does not answer"), probe.trouble());
    answers.countDown();
    asks.join();
    assertNull(probe.trouble());
  }

  /** Returns the probe of this cluster's store, whose writes first meet this obstacle. */
  private Probe probeOfWrites(Scenario cluster, Obstacle obstacle) throws IOException {
    BlobStore files = new InMemoryBlobStore();
    try (BlobOutput out = files.create(StoreOwner.PATH)) {
      byte[] id = cluster.state.clusterId().getBytes(StandardCharsets.US_ASCII);
      out.write(id, 0, id.length);
    }
    BlobStore store =
        (BlobStore)
            Proxy.newProxyInstance(
                BlobStore.class.getClassLoader(),
                new Class<?>[] {BlobStore.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("create")) {
                    obstacle.meet();
                  }
                  return method.invoke(files, arguments);
                });
    return Probe.ofStore(store, () -> cluster.state, nanos::get);
  }

  @Test
  void writesAreTestedOnlyWhileACheckpointKeepsWaitingForItsMetadata() throws IOException {
    Scenario cluster = Scenario.running();
    Probe probe =
        probeOfWrites(
            cluster,
            () -> {
              throw new IOException("denied");
            });
    probe.ask();
    cluster.request(CheckpointKind.PERIODIC);
    cluster.ack(1, 0, 1, 2, 3);
    probe.ask();
    assertEquals("", probe.reading().why());
    probe.ask();
    assertEquals("denied", probe.reading().why());
  }

  @Test
  void onlyTheFirstWriteAfterAPauseMayBeSlow() throws IOException {
    Scenario cluster = Scenario.running();
    AtomicReference<Probe> writer = new AtomicReference<>();
    AtomicLong writes = new AtomicLong();
    Probe probe =
        probeOfWrites(
            cluster,
            () -> {
              writes.incrementAndGet();
              for (int second = 0; second < 8; second++) {
                pass(1);
                Reading unused = writer.get().reading();
              }
            });
    writer.set(probe);
    cluster.request(CheckpointKind.PERIODIC);
    cluster.ack(1, 0, 1, 2, 3);
    probe.ask();

    probe.ask();
    assertEquals(Reading.HEALTHY, probe.reading());
    pass(60);
    probe.ask();
    assertEquals(Reading.HEALTHY, probe.reading());
    probe.ask();
    assertEquals(Reading.failing(8_000, "it does not answer"), probe.reading());
    assertEquals(3, writes.get());
  }
}
