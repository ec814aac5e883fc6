package io.cairn.cli.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CliException;
import io.cairn.coordinator.store.StoreReader;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoredPlacesTest {
  private static final String ROOT = "hdfs://n:8020/cairn";
  private static final String SAVEPOINT = "jobs/7/savepoints/before-upgrade-13";

  private final InMemoryBlobStore store = new InMemoryBlobStore();

  private Publication publication = new Publication(Duration.ofSeconds(60), note -> {});

  @BeforeEach
  void fill() throws IOException {
    for (String directory :
        new String[] {"jobs/7/checkpoints/20", "jobs/7/checkpoints/22", SAVEPOINT, "copy-13"}) {
      try (BlobOutput out = store.create(directory + "/_metadata")) {
        out.write(1);
      }
    }
  }

  private String found(String typed) throws Exception {
    CheckpointPlace place =
        StoredPlaces.find(new StoreReader(store), CheckpointPlace.parse(typed, ROOT), publication);
    assertEquals(place.directory().contains("/checkpoints/"), !place.jobRoot().contains("-13"));
    return place.directory();
  }

  private void refused(String typed, String why) {
    CliException refused = assertThrows(CliException.class, () -> found(typed));
    assertTrue(refused.getMessage().contains(why), refused.getMessage());
  }

  @Test
  void aSavepointIsFoundByItsIdItsNameAndItsDirectoryAndWhereItWasCopied() throws Exception {
    assertEquals("jobs/7/checkpoints/20", found("7/20"));
    assertEquals(SAVEPOINT, found("7/13"));
    assertEquals(SAVEPOINT, found("job-7/before-upgrade"));
    assertEquals(SAVEPOINT, found("7/before-upgrade-13"));
    assertEquals(SAVEPOINT, found(ROOT + "/jobs/7/checkpoints/13"));
    assertEquals("copy-13", found(ROOT + "/copy-13/"));
  }

  private void pending(String directory) throws IOException {
    try (BlobOutput out = store.create(directory + "/_metadata.pending")) {
      out.write(1);
    }
  }

  /**
   * Returns the store with a leader that renames a pending file only after readers have seen it.
   */
  private BlobStore publishingLate() {
    int[] looks = {0};
    return (BlobStore)
        Proxy.newProxyInstance(
            BlobStore.class.getClassLoader(),
            new Class<?>[] {BlobStore.class},
            (proxy, method, arguments) -> {
              String path = (String) arguments[0];
              if (path.endsWith(".pending") && ++looks[0] == 3) {
                store.publish(path, path.replace(".pending", ""));
              }
              return method.invoke(store, arguments);
            });
  }

  @Test
  void aReaderWaitsUntilWhatWasJustCompletedIsPublished() throws Exception {
    String savepoint = "jobs/7/savepoints/fresh-23";
    pending(savepoint);
    CheckpointPlace named = CheckpointPlace.parse("7/fresh", ROOT);
    assertEquals(
        savepoint,
        StoredPlaces.find(new StoreReader(publishingLate()), named, publication).directory());
    assertTrue(store.exists(savepoint + "/_metadata"));

    pending("jobs/7/checkpoints/24");
    CheckpointPlace newest = CheckpointPlace.newest(ROOT, "7");
    assertEquals(
        "jobs/7/checkpoints/24",
        StoredPlaces.find(new StoreReader(publishingLate()), newest, publication).directory());
  }

  @Test
  void whatAStoppedClusterHasNotPublishedIsNotTheNewest() throws Exception {
    pending("jobs/7/checkpoints/24");
    publication = new Publication(Duration.ofMillis(1), note -> {});

    assertEquals("jobs/7/checkpoints/22", found(ROOT + "/jobs/7"));
  }

  @Test
  void whatIsNotThereIsNotCalledDamaged() {
    refused("7/12", "checkpoint 12 of job 7 was retired");
    refused("7/12", "the store has 22, 20, before-upgrade-13");
    refused("7/21", "it was aborted, or is lost");
    refused("7/23", "checkpoint 23 of job 7 is not in " + ROOT);
    refused("7/other", "no savepoint 'other'");
    refused("8/1", "there was no such job, or it has ended");
    refused(ROOT + "/nothing", "is not a checkpoint directory");
  }
}
