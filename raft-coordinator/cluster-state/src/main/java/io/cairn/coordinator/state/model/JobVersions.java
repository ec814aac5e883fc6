package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.JobCheckpoints;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.NotStored;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The upgrades of a job, and the versions that it had earlier. The present version is the job's
 * specification. Each attempt runs exactly one version. This class is immutable.
 *
 * @param upgrade the newest upgrade, or null if there has been none
 * @param former the versions of older attempts. The key is the last attempt that ran the version
 * @param done the number of upgrades that were done
 * @param rolledBack the number of upgrades that were rolled back
 * @param history the versions to which the job can be rolled back
 * @param hash the hash of all this, which is computed once because specifications can be large
 * @param hashWithoutTexts the same hash, without the reason for a rollback
 */
public record JobVersions(
    @Field(1) @Nullable Upgrade upgrade,
    @Field(2) SortedMap<Attempt, FormerVersion> former,
    @Field(3) long done,
    @Field(4) long rolledBack,
    @Field(value = 5, level = RuleLevel.ROLLBACK, sparse = true) VersionHistory history,
    @NotStored("computed from the other components") long hash,
    @NotStored("computed from the other components") long hashWithoutTexts) {

  /** The value of a job that was never upgraded. */
  public static final JobVersions NONE =
      new JobVersions(null, new TreeMap<>(), 0, 0, VersionHistory.EMPTY);

  /**
   * The size of the former versions from which a further upgrade is refused. A job is one record of
   * a Raft snapshot, which has at most twice this size. An ordinary version takes a few kilobytes.
   */
  private static final long MAX_FORMER_BYTES = 8 << 20;

  /** Copies the map, and computes the hash. */
  public JobVersions {
    former = Collections.unmodifiableSortedMap(new TreeMap<>(former));
    hash = hashOf(upgrade, former, done, rolledBack, history, true);
    boolean hasText = upgrade != null && !upgrade.reason().isEmpty();
    hashWithoutTexts = hasText ? hashOf(upgrade, former, done, rolledBack, history, false) : hash;
  }

  private JobVersions(
      @Nullable Upgrade upgrade,
      SortedMap<Attempt, FormerVersion> former,
      long done,
      long rolledBack,
      VersionHistory history) {
    this(upgrade, former, done, rolledBack, history, 0, 0);
  }

  /** Returns the versions of a job of which only the specifications of some attempts are known. */
  public static JobVersions ofWriters(SortedMap<Attempt, JobSpec> writers) {
    SortedMap<Attempt, FormerVersion> former = new TreeMap<>();
    writers.forEach(
        (attempt, spec) ->
            former.put(
                attempt, new FormerVersion(spec, JobScale.NONE, false, new TreeSet<>(), false)));
    return new JobVersions(null, former, 0, 0, VersionHistory.EMPTY);
  }

  private static long hashOf(
      @Nullable Upgrade upgrade,
      SortedMap<Attempt, FormerVersion> former,
      long done,
      long rolledBack,
      VersionHistory history,
      boolean withTexts) {
    Hash64 all = Hash64.of("versions").add(done).add(rolledBack);
    if (upgrade != null) {
      upgrade.addTo(all, withTexts);
    }
    former.forEach((last, version) -> version.addTo(all.add(last.value())));
    history.previous().forEach(version -> version.addTo(all));
    return all.add(former.size()).end();
  }

  /** Returns the upgrade that is in progress, or null if there is none. */
  public @Nullable Upgrade inProgress() {
    return upgrade != null && upgrade.status().isInProgress() ? upgrade : null;
  }

  /** Returns the upgrade whose new version the job does not have yet, or null if there is none. */
  public @Nullable Upgrade pending() {
    return upgrade != null && upgrade.isBeforeSwitch() ? upgrade : null;
  }

  /** Returns the upgrade that waits for its first checkpoint, or null if there is none. */
  public @Nullable Upgrade starting() {
    return upgrade != null && upgrade.status() == UpgradeStatus.STARTING ? upgrade : null;
  }

  /** Returns the operators and states that the version on probation does not get. */
  public List<String> droppedOnProbation() {
    Upgrade now = starting();
    return now == null ? List.of() : now.request().dropped();
  }

  /** Returns the return to a cut that is in progress, or null if there is none. */
  public @Nullable CutReturn returning() {
    return upgrade != null && upgrade.status().isInProgress() ? upgrade.toCut() : null;
  }

  /** Returns the version that an attempt ran, or null if the job has not changed version since. */
  public @Nullable FormerVersion of(Attempt attempt) {
    SortedMap<Attempt, FormerVersion> later = former.tailMap(attempt);
    return later.isEmpty() ? null : later.get(later.firstKey());
  }

  /** Returns the graph that an attempt had. The other arguments describe the present version. */
  public JobGraph graphOf(Attempt attempt, JobScale scale, JobGraph now) {
    FormerVersion version = of(attempt);
    return version == null ? scale.graphOf(attempt, now) : version.specOf(attempt).graph();
  }

  /** Returns whether the former versions that these checkpoints need leave no room for another. */
  public boolean isFull(JobCheckpoints checkpoints) {
    return needed(checkpoints).values().stream().mapToLong(FormerVersion::estimatedBytes).sum()
        > MAX_FORMER_BYTES;
  }

  private SortedMap<Attempt, FormerVersion> needed(JobCheckpoints checkpoints) {
    SortedMap<Attempt, FormerVersion> needed = new TreeMap<>();
    for (CheckpointState checkpoint : checkpoints.values()) {
      FormerVersion version = of(checkpoint.attempt());
      if (version != null) {
        needed.put(former.tailMap(checkpoint.attempt()).firstKey(), version);
      }
    }
    return needed;
  }

  /** Returns a copy in which the upgrade has come further, but is still in progress. */
  public JobVersions with(Upgrade now) {
    return new JobVersions(now, former, done, rolledBack, history);
  }

  /**
   * Returns a copy in which the job's present version is a former one. Versions to which no known
   * checkpoint belongs are forgotten.
   */
  JobVersions leaving(JobState job) {
    SortedMap<Attempt, FormerVersion> kept = needed(job.checkpoints());
    // If the last attempt belongs to a former version already, the present one has never run.
    FormerVersion last = of(job.attemptNumber());
    if (job.attempt() != null) {
      kept.put(
          job.attemptNumber(),
          last == null
              ? new FormerVersion(job.spec(), job.scale(), false, new TreeSet<>(), false)
              : last);
    }
    return new JobVersions(upgrade, kept, done, rolledBack, history);
  }

  public JobVersions with(VersionHistory now) {
    return new JobVersions(upgrade, former, done, rolledBack, now);
  }

  /**
   * Returns a copy for a job that goes back to the cut of a previous version. That version gets the
   * state again which later upgrades have dropped.
   *
   * @param attempt the attempt that took the cut
   */
  public JobVersions returnedTo(PreviousVersion version, Attempt attempt) {
    FormerVersion writer = of(attempt);
    SortedSet<String> regained =
        new TreeSet<>(writer == null ? Set.<String>of() : writer.dropped());
    regained.removeAll(version.lacking());
    SortedMap<Attempt, FormerVersion> all = new TreeMap<>(former);
    all.replaceAll(
        (last, each) -> {
          SortedSet<String> dropped = new TreeSet<>(each.dropped());
          dropped.removeAll(regained);
          return each.withDropped(dropped);
        });
    return new JobVersions(upgrade, all, done, rolledBack, history);
  }

  /**
   * Returns a copy for a job that goes on from a checkpoint of this attempt, and abandons the
   * versions after it. With NONE, it abandons all former versions.
   */
  public JobVersions continuing(Attempt attempt) {
    SortedMap<Attempt, FormerVersion> all = new TreeMap<>(former);
    boolean later = attempt.isNone();
    for (Map.Entry<Attempt, FormerVersion> each : all.tailMap(attempt).entrySet()) {
      each.setValue(each.getValue().withAbandoned(later));
      later = true;
    }
    return new JobVersions(upgrade, all, done, rolledBack, history);
  }

  /** Returns whether a return to a cut has left the checkpoints of this attempt behind. */
  public boolean isAbandoned(Attempt attempt) {
    FormerVersion version = of(attempt);
    return version != null && version.abandoned();
  }

  /** Returns a copy in which the upgrade is DONE. */
  public JobVersions asDone(Upgrade ended) {
    SortedMap<Attempt, FormerVersion> all = new TreeMap<>(former);
    all.replaceAll((last, version) -> version.replacedWithout(ended.request().dropped()));
    return new JobVersions(
        ended.withStatus(UpgradeStatus.DONE), all, done + 1, rolledBack, history);
  }

  /** Returns a copy in which the upgrade is ROLLED_BACK. */
  public JobVersions asRolledBack(Upgrade ended, String reason, long elapsedMillis) {
    Upgrade now =
        ended
            .withStatus(UpgradeStatus.ROLLED_BACK)
            .withReason(reason)
            .withSinceElapsedMillis(elapsedMillis);
    return new JobVersions(now, former, done, rolledBack + 1, history);
  }

  /** Adds the versions to a hash. It adds nothing for a job that has only had one. */
  void addTo(Hash64 other, boolean withTexts) {
    if (upgrade != null || !history.previous().isEmpty()) {
      other.add("versions").add(withTexts ? hash : hashWithoutTexts);
    }
  }
}
