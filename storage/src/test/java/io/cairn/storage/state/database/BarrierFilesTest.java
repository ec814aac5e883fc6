package io.cairn.storage.state.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a collection ends when RocksDB does not do what it waits for. */
final class BarrierFilesTest {

  private static final byte[] ROW = "row".getBytes(StandardCharsets.UTF_8);

  @TempDir Path directory;

  private final ExecutorService workers = Executors.newCachedThreadPool();
  private StateResources resources;
  private StateDatabase database;
  private StateFamily family;

  @BeforeEach
  void open() throws IOException {
    resources = StateResources.ofDefaultSizes();
    database = StateDatabase.open(directory.resolve("db"), StateSettings.of(resources, 16, 0, 1));
    family = database.family("s", "value<long>");
    family.put(ROW, new byte[] {1});
  }

  @AfterEach
  void close() {
    database.close();
    resources.close();
    workers.shutdownNow();
  }

  /** The check that stands behind the bounds of the writers: here one of them is broken. */
  @Test
  void whatWasWrittenToFilesTooEarlyIsRefused() throws Exception {
    BarrierFiles collection = database.collectFiles();
    family.put(ROW, new byte[] {2});
    family.flush();
    database.flush();
    IOException refused =
        assertThrows(IOException.class, () -> collection.linkInto(directory.resolve("collection")));
    assertTrue(refused.getMessage().contains("too early"), refused.getMessage());
    assertFalse(Files.exists(directory.resolve("collection")));
    assertGoesOn(collection);
  }

  @Test
  void cancelEndsTheWaitForAFlushThatDoesNotEnd() throws Exception {
    database.db().pauseBackgroundWork();
    BarrierFiles collection = database.collectFiles();
    Future<?> linking = link(collection);
    family.put(ROW, new byte[] {2});
    family.flush();
    assertFalse(collection.isCaptured());
    collection.cancel();
    collection.awaitReleased();
    assertCancelled(linking);
    database.db().continueBackgroundWork();
    assertGoesOn(collection);
  }

  @Test
  void closingTheDatabaseCancels() throws Exception {
    database.db().pauseBackgroundWork();
    BarrierFiles collection = database.collectFiles();
    Future<?> linking = link(collection);
    assertFalse(collection.isCaptured());
    database.close();
    assertCancelled(linking);
    database = StateDatabase.open(directory.resolve("db2"), StateSettings.of(resources, 16, 0, 1));
  }

  @Test
  void aFlushThatFailsEndsTheCollectionWithItsReason() throws Exception {
    Path away = directory.resolve("away");
    Files.move(directory.resolve("db"), away);
    BarrierFiles collection = database.collectFiles();
    IOException failed =
        assertThrows(IOException.class, () -> collection.linkInto(directory.resolve("collection")));
    assertTrue(failed.getMessage().contains("/db"), failed.getMessage());
    assertTrue(collection.isCaptured());
    assertFalse(Files.exists(directory.resolve("collection")));
    Files.move(away, directory.resolve("db"));
  }

  @Test
  void isTakenOnce() throws Exception {
    BarrierFiles collection = database.collectFiles();
    collection.linkInto(directory.resolve("collection"));
    assertThrows(
        IllegalStateException.class, () -> collection.linkInto(directory.resolve("again")));
    collection.cancel();
    assertGoesOn(collection);
    try (StateDatabase linked =
        StateDatabase.open(
            directory.resolve("collection"), StateSettings.of(resources, 16, 0, 1))) {
      assertEquals(1, linked.family("s", "value<long>").get(ROW)[0]);
    }
  }

  private Future<?> link(BarrierFiles collection) {
    return workers.submit(
        () -> {
          collection.linkInto(directory.resolve("collection"));
          return null;
        });
  }

  private void assertCancelled(Future<?> linking) {
    ExecutionException failure =
        assertThrows(ExecutionException.class, () -> linking.get(60, TimeUnit.SECONDS));
    assertTrue(failure.getCause() instanceof CancellationException, failure.toString());
    assertFalse(Files.exists(directory.resolve("collection")));
  }

  /** Writers go on, files are deleted again, and the next collection is whole. */
  private void assertGoesOn(BarrierFiles ended) throws Exception {
    assertTrue(ended.isCaptured());
    ended.awaitReleased();
    family.put(ROW, new byte[] {3});
    Path next = directory.resolve("next");
    database.collectFiles().linkInto(next);
    try (StateDatabase linked = StateDatabase.open(next, StateSettings.of(resources, 16, 0, 1))) {
      assertEquals(3, linked.family("s", "value<long>").get(ROW)[0]);
    }
  }
}
