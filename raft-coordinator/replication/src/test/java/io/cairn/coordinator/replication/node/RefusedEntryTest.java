package io.cairn.coordinator.replication.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.protocol.CheckpointStatus;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.StateMachine;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Outcome;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.TaskPhase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real replicas whose rules throw for one committed ack. The tests follow the runbook. */
@Tag("slow")
class RefusedEntryTest {
  private static final Event POISON = Samples.inlineAck(1, 1, 0, 2);
  private static final Rules BUGGY = new PlantedBug((state, event) -> event.equals(POISON));
  private static final Rules MENDED = StateMachine::apply;
  private static final List<String> ALL = List.of("c1", "c2", "c3");
  private static final Pattern KEY = Pattern.compile("'refuseEntries: \\[(\\S+)]'");

  @TempDir Path root;
  private TestCluster cluster;
  private String proposer;
  private List<String> others;

  @BeforeEach
  void make() throws Exception {
    cluster = new TestCluster(root, 3);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private List<Outcome> propose(Event... events) {
    return send(events).join();
  }

  private CompletableFuture<List<Outcome>> send(Event... events) {
    JraftReplicatedState leader = cluster.replica(cluster.awaitLeader());
    return leader.propose(leader.leadership().readyTerm().orElseThrow(), List.of(events));
  }

  /** Completes checkpoint 1 of job 1, and begins checkpoint 2. Job 2 is being deployed. */
  private void begin(Rules rules) throws Exception {
    for (String id : ALL) {
      cluster.start(id, rules, Set.of(), 0);
    }
    Placement place = new Placement(new AgentId("a1"), new Incarnation(1));
    List<Outcome> outcomes =
        propose(
            Samples.register("a1", "n", 4),
            new JobEvent.SubmitJob("one", Samples.sourceOnly("one")),
            new JobEvent.SubmitJob("two", Samples.sourceOnly("two")),
            Samples.start(1, 0, 0, 1, place),
            Samples.start(2, 0, 0, 1, place),
            Samples.status(1, 1, 0, TaskPhase.RUNNING, 0),
            Samples.request(1, CheckpointKind.MANUAL, "first"),
            Samples.inlineAck(1, 1, 0, 1),
            Samples.durable(1, 1),
            Samples.request(1, CheckpointKind.MANUAL, "second"));
    assertTrue(outcomes.stream().allMatch(Outcome::isAccepted), outcomes::toString);
    proposer = cluster.awaitLeader();
    others = ALL.stream().filter(id -> !id.equals(proposer)).toList();
  }

  /** Commits the ack together with another event, and returns the key in the halting message. */
  private Set<EntryKey> haltAll() throws Exception {
    begin(BUGGY);
    var unused = send(POISON, Samples.status(2, 1, 0, TaskPhase.RUNNING, 0));
    Set<EntryKey> key = keyIn(fault(proposer, "cannot be applied"));
    stopAll();
    return key;
  }

  private static Set<EntryKey> keyIn(String message) {
    Matcher key = KEY.matcher(message);
    assertTrue(key.find(), message);
    return Set.of(EntryKey.parse(key.group(1)));
  }

  private void stopAll() {
    cluster.ids().forEach(cluster::stop);
    cluster.faults.clear();
  }

  private String fault(String id, String words) {
    Await.until(id + " halts with: " + words, () -> !faults(id, words).isEmpty());
    return faults(id, words).get(0);
  }

  private List<String> faults(String id, String words) {
    return cluster.faults.stream().filter(f -> f.startsWith(id) && f.contains(words)).toList();
  }

  /** Checks that the replica has the leader's state, in which only the ack is missing. */
  private void assertRefusedAt(String id) {
    JraftReplicatedState leader = cluster.replica(cluster.awaitLeader());
    JraftReplicatedState replica = cluster.replica(id);
    Await.until(id + " has caught up", () -> replica.appliedIndex() == leader.appliedIndex());
    assertEquals(leader.state().stateHash(), replica.state().stateHash());
    JobState one = replica.state().existing(new JobId(1));
    assertEquals(CheckpointStatus.COMPLETED, one.existing(new CheckpointId(1)).status());
    assertEquals(0, one.existing(new CheckpointId(2)).acks());
    assertEquals(JobStatus.RUNNING, replica.state().existing(new JobId(2)).status());
    assertEquals(List.of(), faults(id, ""));
  }

  @Test
  void allReplicasRefuseTheEventWhateverTheirReleaseAndWheneverTheyReturn() throws Exception {
    Set<EntryKey> key = haltAll();
    String late = others.get(1);
    cluster.start(proposer, BUGGY, key, 0);
    cluster.start(others.get(0), BUGGY, key, 0);
    assertRefusedAt(proposer);
    assertRefusedAt(others.get(0));
    assertInstanceOf(Outcome.Rejected.class, propose(POISON).get(0), "the agent sends it again");

    cluster.start(late, MENDED, Set.of(), 0);
    assertEquals(key, keyIn(fault(late, "which this coordinator has applied")));
    cluster.stop(late);
    cluster.faults.clear();
    cluster.start(late, MENDED, key, 0);

    assertRefusedAt(late);
  }

  @Test
  @Tag("full")
  void afterTheSnapshotsNeitherARestartedNorANewReplicaNeedsTheKey() throws Exception {
    Set<EntryKey> key = haltAll();
    for (String id : ALL) {
      cluster.start(id, BUGGY, key, 0);
    }
    for (String id : ALL) {
      assertRefusedAt(id);
      Await.until(id + " has taken a snapshot by itself", () -> hasSnapshot(id));
    }
    var unused = propose();
    for (String id : ALL) {
      assertRefusedAt(id);
      cluster.replica(id).snapshot().join(); // The second snapshot shortens the log.
    }
    stopAll();
    Files.move(root.resolve("c3"), root.resolve("lost"));

    cluster.start("c1", BUGGY, Set.of(), 0);
    cluster.start("c2", MENDED, Set.of(), 0);
    cluster.awaitLeader();
    cluster.start("c3", false);

    ALL.forEach(this::assertRefusedAt);
  }

  private boolean hasSnapshot(String id) {
    String[] names = root.resolve(id).resolve("snapshot").toFile().list();
    return names != null && List.of(names).stream().anyMatch(name -> name.startsWith("snapshot_"));
  }

  @Test
  @Tag("full")
  void onlyTheCoordinatorThatAppendedTheEntryDecides() throws Exception {
    Set<EntryKey> key = haltAll();
    for (String id : others) {
      cluster.start(id, BUGGY, key, 0);
    }
    for (String id : others) {
      JraftReplicatedState replica = cluster.replica(id);
      Await.until(id + " holds the entry", () -> replica.group().heldEntry().isPresent());
      assertEquals(proposer, replica.group().heldEntry().orElseThrow().proposer());
      assertThrows(ExecutionException.class, () -> replica.snapshot().get());
      assertThrows(ExecutionException.class, () -> replica.readLinearizable().get());
      assertFalse(replica.leadership().isReady());
    }

    cluster.start(proposer, BUGGY, key, 0);

    ALL.forEach(this::assertRefusedAt);
  }

  @Test
  @Tag("full")
  void aReleaseInWhichTheRuleIsMendedAppliesTheEntryAlthoughItIsListed() throws Exception {
    Set<EntryKey> key = haltAll();

    for (String id : ALL) {
      cluster.start(id, MENDED, id.equals(proposer) ? Set.of() : key, 0);
    }

    cluster.awaitLeader();
    for (String id : ALL) {
      JobState one = cluster.replica(id).readLinearizable().join().existing(new JobId(1));
      assertEquals(1, one.existing(new CheckpointId(2)).acks());
    }
    assertEquals(List.of(), cluster.faults);
  }

  @Test
  @Tag("full")
  void aReplicaThatAloneThrowsDoesNotRefuseWhatTheOthersHaveApplied() throws Exception {
    begin(MENDED);
    String odd = others.get(0);
    cluster.stop(odd);
    var unused = propose(POISON);
    for (int entry = 0; entry < Proposer.MAX_ENTRIES_IN_FLIGHT; entry++) {
      unused = propose();
    }
    cluster.start(odd, BUGGY, Set.of(), 0);
    Set<EntryKey> key = keyIn(fault(odd, "cannot be applied"));
    cluster.stop(odd);

    cluster.start(odd, BUGGY, key, 0);

    String message = fault(odd, "refusing it is unsafe");
    assertTrue(message.contains("rebuild") && message.contains("cairn job restore"), message);
    assertTrue(propose(Samples.durable(1, 2)).get(0).isAccepted());
  }

  @Test
  @Tag("full")
  void anEntryThatTheLeaderHasAppliedWithAnEarlierReleaseIsNotRefused() throws Exception {
    begin(MENDED);
    var unused = propose(POISON);
    long applied = cluster.replica(proposer).appliedIndex();
    others.forEach(cluster::stop);
    stopAll();
    cluster.start(proposer, BUGGY, Set.of(), applied);
    cluster.start(others.get(0), BUGGY, Set.of(), applied);
    Await.until("a replica halts", () -> !cluster.faults.isEmpty());
    Set<EntryKey> key = keyIn(cluster.faults.get(0));
    stopAll();

    for (String id : ALL) {
      cluster.start(id, BUGGY, key, applied);
    }

    String message = fault(proposer, "is unsafe");
    assertTrue(message.contains("cairn job restore"), message);
    assertTrue(ALL.stream().noneMatch(id -> cluster.replica(id).leadership().isReady()));
  }
}
