package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.Problem;
import io.cairn.coordinator.codec.MetadataCodec;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.storage.blob.BlobOutput;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which checkpoint is found below what a person names. */
class ForeignReaderTest {
  private static final String ROOT = "hdfs://nn:8020/old";

  private final InMemoryBlobStore store = new InMemoryBlobStore();
  private final Scenario scenario = Scenario.running(Samples.pipeline("job", 1));

  @BeforeEach
  void twoCheckpoints() throws IOException {
    scenario.completed(1, 1);
    write(1, "jobs/1/checkpoints/1/_metadata");
    scenario.completed(1, 2);
    write(2, "jobs/1/checkpoints/2/_metadata");
    for (int checkpoint = 1; checkpoint <= 2; checkpoint++) {
      for (int task = 0; task < 3; task++) {
        put("jobs/1/" + Samples.segment(checkpoint, 1, "a1-" + task).value(), new byte[1]);
      }
    }
  }

  private void write(long checkpoint, String path) throws IOException {
    put(path, MetadataCodec.encode(scenario.state(), new JobId(1), new CheckpointId(checkpoint)));
  }

  private void put(String path, byte[] bytes) throws IOException {
    try (BlobOutput out = store.create(path)) {
      out.write(bytes, 0, bytes.length);
    }
  }

  private long find(String directory, boolean older) throws IOException {
    ForeignLocation place = ForeignLocation.parse(directory);
    return new ForeignReader(store, place).find(older).metadata().checkpoint().value();
  }

  private Problem refusal(String directory) {
    return assertThrows(ProblemException.class, () -> find(directory, false)).problem();
  }

  @Test
  void theNewestOfAJobIsFound() throws IOException {
    assertEquals(2, find(ROOT + "/jobs/1", false));
    assertEquals(2, find(ROOT + "/jobs/1/checkpoints/2/_metadata", false));
  }

  private String byName(String name) throws IOException {
    return new ForeignReader(store, ForeignLocation.ofRoot(ROOT + "/"))
        .findByName(name)
        .directory();
  }

  private Problem refusalOf(String name) {
    return assertThrows(ProblemException.class, () -> byName(name)).problem();
  }

  /** Stores the first checkpoint or savepoint of a job. */
  private void add(String name, String directory, boolean savepoint) throws IOException {
    add(Scenario.running(Samples.pipeline(name, 1)), directory, savepoint);
  }

  private void add(Scenario other, String directory, boolean savepoint) throws IOException {
    if (savepoint) {
      other.then(Samples.savepoint(1, "backup", "r")).allAcked(1, 1);
    } else {
      other.completed(1, 1);
    }
    put(
        directory + "/_metadata",
        MetadataCodec.encode(other.state(), new JobId(1), new CheckpointId(1)));
    String root = savepoint ? directory : directory.replaceFirst("/checkpoints/.*", "");
    for (int task = 0; task < 3; task++) {
      put(root + "/" + Samples.segment(1, 1, "a1-" + task).value(), new byte[1]);
    }
  }

  @Test
  void aNameMeansItsNewestJobThatHasACheckpoint() throws IOException {
    assertEquals("jobs/1/checkpoints/2", byName("job"));
    add("job", "jobs/9/checkpoints/1", false);
    add("job", "jobs/10/checkpoints/1", false);
    add("other", "jobs/11/checkpoints/1", false);
    put("jobs/11/checkpoints/2/_metadata", new byte[100]);
    put("jobs/12/checkpoints/1/segment", new byte[1]);
    assertEquals("jobs/10/checkpoints/1", byName("job"));
    assertEquals(422, refusalOf("other").status());
    assertEquals(404, refusalOf("unknown").status());
  }

  @Test
  void aLaterJobWhoseNameCannotBeReadIsNotPassedOver() throws IOException {
    put("jobs/2/checkpoints/1/_metadata", new byte[100]);
    assertEquals(422, refusalOf("job").status());
  }

  @Test
  void aSavepointFromWhichTheJobMayHaveRestartedIsItsNewestState() throws IOException {
    put("_owner", new byte[1]);
    add("job", "jobs/2/savepoints/backup-1", true);
    assertEquals("jobs/2/savepoints/backup-1", byName("job"));
  }

  @Test
  void aNameMeansAnotherSavepointOnlyInABackup() throws IOException {
    add(
        Scenario.running(RuleLevel.NEWER_SAVEPOINTS - 1, Samples.pipeline("job", 1)),
        "jobs/2/savepoints/backup-1",
        true);
    assertEquals("jobs/2/savepoints/backup-1", byName("job"));
    put("_owner", new byte[1]);
    assertTrue(refusalOf("job").detail().contains("has only savepoints"));
  }

  @Test
  void anOlderOneMustBeMeant() throws IOException {
    Problem problem = refusal(ROOT + "/jobs/1/checkpoints/1");
    assertEquals(409, problem.status());
    assertTrue(problem.detail().contains("jobs/1/checkpoints/2"), problem.detail());
    assertEquals(1, find(ROOT + "/jobs/1/checkpoints/1", true));
  }

  @Test
  void pendingMetadataCountsForSinksMayHaveCommittedUpToIt() throws IOException {
    store.publish("jobs/1/checkpoints/2/_metadata", "jobs/1/checkpoints/2/_metadata.pending");
    assertEquals(2, find(ROOT + "/jobs/1", false));
  }

  @Test
  void aPendingFileThatIsTornWasNeverCommitted() throws IOException {
    put("jobs/1/checkpoints/3/_metadata.pending", new byte[100]);
    assertEquals(2, find(ROOT + "/jobs/1", false));
  }

  @Test
  void aCheckpointThatWasGivenUpIsNotRestored() throws IOException {
    put("jobs/1/given-up/2-2", new byte[0]); // The stored form of format level 16.
    assertEquals(1, find(ROOT + "/jobs/1", false));
    assertEquals(404, refusal(ROOT + "/jobs/1/checkpoints/2").status());
  }

  @Test
  void damageOfTheNewestIsSaidAndNotPassedOver() throws IOException {
    store.delete("jobs/1/checkpoints/2/_metadata");
    put("jobs/1/checkpoints/2/_metadata", new byte[100]);
    assertEquals(422, refusal(ROOT + "/jobs/1").status());
  }

  @Test
  void aMissingSegmentIsNamed() throws IOException {
    String segment = Samples.segment(2, 1, "a1-1").value();
    store.delete("jobs/1/" + segment);
    Problem problem = refusal(ROOT + "/jobs/1");
    assertEquals(422, problem.status());
    assertTrue(problem.detail().contains(segment), problem.detail());
  }

  @Test
  void whatIsNotThereIsNotFound() {
    assertEquals(404, refusal(ROOT + "/jobs/7").status());
    assertEquals(404, refusal(ROOT + "/jobs/1/checkpoints/9").status());
    assertEquals(400, refusal("jobs/1").status());
  }

  @Test
  void placesAreUnderstoodWithAndWithoutACheckpoint() {
    assertEquals(
        new ForeignLocation(URI.create(ROOT), "jobs/1", "jobs/1/savepoints/last-4"),
        ForeignLocation.parse(ROOT + "/jobs/1/savepoints/last-4/"));
    assertEquals(
        new ForeignLocation(URI.create(ROOT), "jobs/1", ""),
        ForeignLocation.parse(ROOT + "/jobs/1"));
    assertEquals(
        new ForeignLocation(URI.create("file:///backup"), "", "last-4"),
        ForeignLocation.parse("file:///backup/last-4"));
    assertEquals(
        new ForeignLocation(URI.create("file:///a%20b"), "jobs/1", ""),
        ForeignLocation.parse("file:///a%20b/jobs/1"));
    assertEquals(
        new ForeignLocation(URI.create("file:///"), "jobs/1", "jobs/1/checkpoints/2"),
        ForeignLocation.parse("file:///jobs/1/checkpoints/2"));
  }
}
