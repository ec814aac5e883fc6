package io.cairn.coordinator.leader.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.WatchedReads;
import io.cairn.coordinator.leader.store.StoreFit.Kind;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.coordinator.store.WholeFiles;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.InMemoryBlobStore;
import io.cairn.storage.blob.StoreOwner;
import io.cairn.storage.blob.StoreTrouble;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreClaimTest {
  private static final String ROOT = "s3a://bucket/cairn";
  private static final String OTHER = "s3a://bucket/other";
  private static final String FIRST = "jobs/1/checkpoints/5/_metadata";
  private static final String SECOND = "jobs/2/checkpoints/5/_metadata";

  @TempDir Path dataDir;
  private final InMemoryReplicatedState replica = new InMemoryReplicatedState();
  private long nanos;

  @BeforeEach
  void lead() {
    replica.applyAsOther(
        List.of(new MemberEvent.Bootstrap("ours"), Samples.register("a1", "n", 4)));
    replica.takeLeadership();
  }

  /** Runs two jobs up to their checkpoint 5. */
  private void takeCheckpoints() {
    Placement place = new Placement(new AgentId("a1"), new Incarnation(1));
    for (int job = 1; job <= 2; job++) {
      accept(
          new JobEvent.SubmitJob("submit" + job, Samples.sourceOnly("job" + job)),
          Samples.start(job, 0, 0, 1, place),
          Samples.status(job, 1, 0, TaskPhase.RUNNING, 0));
      for (int id = 1; id <= 5; id++) {
        accept(
            Samples.request(job, CheckpointKind.MANUAL, job + "-" + id),
            Samples.inlineAck(job, 1, 0, id),
            Samples.durable(job, id));
      }
    }
  }

  private void accept(Event... events) {
    List<Outcome> outcomes = replica.applyAsOther(List.of(events));
    assertTrue(outcomes.stream().allMatch(Outcome::isAccepted), outcomes::toString);
  }

  private static BlobStore store(String owner, String... files) throws IOException {
    BlobStore store = new InMemoryBlobStore();
    if (!owner.isEmpty()) {
      WholeFiles.write(store, StoreOwner.PATH, owner.getBytes(StandardCharsets.US_ASCII));
    }
    for (String file : files) {
      WholeFiles.write(store, file, new byte[1]);
    }
    return store;
  }

  private StoreClaim start(String root, BlobStore store) throws IOException {
    return new StoreClaim(replica, store, URI.create(root), dataDir, () -> nanos);
  }

  private StoreFit look(String root, BlobStore store) throws IOException {
    StoreClaim claim = start(root, store);
    claim.look();
    return claim.fit();
  }

  private void runOn(String root) throws IOException {
    takeCheckpoints();
    assertEquals(StoreFit.RIGHT, look(root, store("ours", FIRST, SECOND)));
  }

  @Test
  void aNewClusterClaimsAnEmptyStoreAndGivesItsAgentsTimeToSeeThat() throws IOException {
    BlobStore store = store("");
    StoreClaim claim = start(ROOT, store);

    claim.look();
    takeCheckpoints();

    assertEquals("ours", StoreOwner.read(store));
    assertFalse(claim.isSettled());
    nanos += TimeUnit.SECONDS.toNanos(11);
    assertTrue(claim.isSettled());
  }

  @Test
  void aLeaderGoesOnIfTheFirstCheckpointsThatItHasWrittenAreDeleted() throws IOException {
    StoreClaim claim = start(ROOT, store(""));
    claim.look();
    takeCheckpoints();

    claim.look();

    assertEquals(StoreFit.RIGHT, claim.fit());
  }

  @Test
  void theFirstCheckpointsOfAnotherLeaderMustBeInTheStore() throws IOException {
    StoreClaim claim = start(ROOT, store(""));
    claim.look();
    replica.loseLeadership();
    takeCheckpoints();
    replica.takeLeadership();

    claim.look();

    assertEquals(Kind.WRONG, claim.fit().kind());
  }

  @Test
  void anArchivedOwnerFileIsWrittenAgainOnlyByALeaderThatHasReadIt() throws IOException {
    IOException archived = StoreTrouble.ARCHIVED.marking(new IOException("archived"));
    BlobStore theirs = store("theirs");
    WatchedReads unread = new WatchedReads(theirs);
    unread.failures.put(StoreOwner.PATH, archived);
    start(ROOT, unread.store()).look();
    assertEquals("theirs", StoreOwner.read(theirs));

    BlobStore store = store("ours");
    WatchedReads reads = new WatchedReads(store);
    StoreClaim claim = start(ROOT, reads.store());
    claim.look();
    reads.failures.put(StoreOwner.PATH, archived);
    claim.look();
    assertEquals("ours", StoreOwner.read(reads.store()));
    assertEquals(1, store.list("").size());
  }

  @Test
  void aClusterWithCheckpointsClaimsNoEmptyStoreOnAnyPath() throws IOException {
    takeCheckpoints();
    BlobStore empty = store("");

    assertEquals(Kind.WRONG, look(OTHER, empty).kind());
    assertThrows(
        ForeignStoreException.class, () -> new BlobOwnership(empty).check(replica.state()));

    assertEquals(List.of(), empty.list(""));
    assertTrue(start(OTHER, empty).isSettled(), "an agent with an empty store is refused at once");
  }

  @Test
  void aChangedStoreIsNamedWithTheOldOneButWithoutAPassword() throws IOException {
    runOn("s3a://key:secret@bucket/cairn");

    StoreFit fit = look(OTHER, store(""));

    assertEquals(OTHER, fit.store());
    assertTrue(fit.next().startsWith("set blobStore back to s3a://key@bucket/cairn,"), fit.next());
  }

  @Test
  void theStoreOfAnotherClusterIsWrongOnceThereAreCheckpoints() throws IOException {
    StoreFit fresh = look(ROOT, store("theirs"));
    assertTrue(fresh.mayLead());
    assertEquals("it belongs to the cluster theirs", fresh.why());

    takeCheckpoints();

    assertEquals(Kind.WRONG, look(ROOT, store("theirs", FIRST, SECOND)).kind());
  }

  @Test
  void theOwnerFileAloneAndAnOldCopyAreWrong() throws IOException {
    takeCheckpoints();
    assertEquals(Kind.WRONG, look(OTHER, store("ours")).kind());
    assertEquals(StoreFit.RIGHT, look(ROOT, store("ours", FIRST, SECOND)));

    StoreFit old = look(OTHER, store("ours", FIRST, "jobs/2/checkpoints/4/_metadata"));

    assertEquals(Kind.WRONG, old.kind());
    assertEquals("it lacks the newest checkpoint of job2", old.why());
  }

  @Test
  void anEmptyStoreIsAcceptedAfterTheStepsOfTheRunbook() throws IOException {
    runOn(ROOT);
    BlobStore owned = store("ours");
    assertEquals(Kind.WRONG, look(OTHER, owned).kind());

    Files.writeString(dataDir.resolve("blob-store"), OTHER + "\n");

    assertEquals(StoreFit.RIGHT, look(OTHER, owned));
  }

  @Test
  void aFullCopyIsAcceptedButNotBeforeItIsVerified() throws IOException {
    runOn(ROOT);
    StoreClaim claim = start(OTHER, store("ours", FIRST, "jobs/2/checkpoints/6/_metadata"));
    assertFalse(claim.fit().mayLead());

    claim.look();

    assertEquals(StoreFit.RIGHT, claim.fit());
    assertEquals(OTHER, Files.readString(dataDir.resolve(StoreClaim.FILE)).strip());
  }

  @Test
  void aStoreThatHasLostSomeFilesIsStillTheClusters() throws IOException {
    runOn(ROOT);
    assertEquals(StoreFit.RIGHT, look(ROOT, store("ours")));

    BlobStore withoutOwner = store("", FIRST);
    assertEquals(StoreFit.RIGHT, look(ROOT, withoutOwner));
    assertEquals("ours", StoreOwner.read(withoutOwner));
  }

  @Test
  void aStoreThatIsEmptiedWhileTheClusterRunsIsWrongUntilItIsBack() throws IOException {
    takeCheckpoints();
    BlobStore store = store("ours", FIRST);
    StoreClaim claim = start(ROOT, store);
    claim.look();
    store.delete(StoreOwner.PATH);
    store.deleteTree("jobs");

    claim.look();
    assertEquals(Kind.WRONG, claim.fit().kind());

    WholeFiles.write(store, FIRST, new byte[1]);
    claim.look();
    assertEquals(StoreFit.RIGHT, claim.fit());
  }
}
