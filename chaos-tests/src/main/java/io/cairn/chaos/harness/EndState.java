package io.cairn.chaos.harness;

import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.OrphanInfo;
import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.StoreContents;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the invariants that must hold at the end of a run, when all jobs have ended and all
 * processes are up. This class is not thread-safe.
 */
final class EndState {
  private static final Duration BOUND = Duration.ofSeconds(60);

  private final ChaosCluster cluster;
  private final CheckpointReader reader;

  EndState(ChaosCluster cluster, CheckpointReader reader) {
    this.cluster = cluster;
    this.reader = reader;
  }

  /**
   * Checks the cluster's health, reads back the retained checkpoints that have not been read yet,
   * and checks the contents of the blob store.
   *
   * @param recovered whether the cluster has recovered from the last fault. If it has not, the only
   *     verdict is about the checkpoints that were read back during the run.
   */
  List<Verdict> verdicts(boolean recovered) throws Exception {
    if (!recovered) {
      return List.of(reader.verdict(List.of()));
    }
    List<Verdict> verdicts = new ArrayList<>();
    verdicts.add(health());
    verdicts.add(retained());
    verdicts.add(store());
    return verdicts;
  }

  private Verdict health() {
    String claim = "equal state hashes on all replicas";
    try {
      HealthInfo health = Leaders.awaitEqualStates(BOUND, cluster.admin());
      return Verdict.of(claim, health.members().size(), List.of())
          .with("hash %s at index %d".formatted(health.stateHash(), health.index()));
    } catch (AssertionError e) {
      return Verdict.of(
          claim, cluster.coordinators().size(), List.of(String.valueOf(e.getMessage())));
    }
  }

  private Verdict retained() {
    List<List<String>> unread = new ArrayList<>();
    try {
      Await.until(
          BOUND,
          () -> {
            reader.look(List.of(), cluster.store(), cluster.hadoopSettings());
            unread.add(reader.unread());
            return unread.get(unread.size() - 1).isEmpty();
          },
          () -> "every retained checkpoint is readable");
    } catch (AssertionError e) {
      return reader.verdict(
          unread.isEmpty() ? List.of(String.valueOf(e)) : unread.get(unread.size() - 1));
    }
    return reader.verdict(List.of());
  }

  /**
   * Checks the blob store. Deletions may still be in progress, so the check is repeated until it
   * passes or times out.
   */
  private Verdict store() throws Exception {
    OrphanInfo.Deletion swept = sweep();
    Optional<Verdict>[] last = last();
    try (BlobStore store = BlobStores.open(URI.create(cluster.store()), cluster.hadoopSettings())) {
      List<JobHandle> jobs = reader.jobs();
      Await.until(
          BOUND,
          () -> {
            Verdict verdict = StoreContents.judge(StoreContents.read(store, jobs));
            last[0] = Optional.of(verdict);
            return verdict.holds();
          },
          () -> "the store holds exactly the retained files");
    } catch (AssertionError e) {
      return last[0].orElseGet(
          () -> Verdict.of("the blob store can be read", 0, List.of(String.valueOf(e))));
    }
    return last[0].orElseThrow().with(swept.count() + " orphans were swept at the end");
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot create an array of a generic type.
  private static Optional<Verdict>[] last() {
    Optional[] last = {Optional.empty()};
    return last;
  }

  private OrphanInfo.Deletion sweep() {
    return Await.value(
        BOUND,
        () -> cluster.admin().deleteOrphans(),
        swept -> swept.left() == 0,
        "a sweep leaves no orphans");
  }
}
