package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The versions to which a job can be rolled back. A job that continues a name takes the history
 * over. It exists from format level {@value RuleLevel#ROLLBACK} on. This class is immutable.
 *
 * @param previous the versions before the present one, oldest first
 */
public record VersionHistory(@Field(1) List<PreviousVersion> previous) {
  public static final VersionHistory EMPTY = new VersionHistory(List.of());

  /** The most versions that are kept. Each may keep a whole copy of the state in the blob store. */
  public static final int MAX_VERSIONS = 5;

  /** Above this size in a Raft snapshot, only the newest version is sure to be kept. */
  private static final long MAX_BYTES = 1 << 20;

  /** Copies the list. */
  public VersionHistory {
    previous = List.copyOf(previous);
  }

  /** Returns the number of the version that the job has now. */
  public long present() {
    return previous.isEmpty() ? 1 : newest().number() + 1;
  }

  /** Returns the version with this number, or null if it is not kept. */
  public @Nullable PreviousVersion version(long number) {
    return previous.stream().filter(each -> each.number() == number).findFirst().orElse(null);
  }

  /** Returns the number of the version to which the last change rolled back, or 0 if it did not. */
  public long returnedTo() {
    return previous.isEmpty() ? 0 : newest().returnedTo();
  }

  private PreviousVersion newest() {
    return previous.get(previous.size() - 1);
  }

  /**
   * Returns a copy in which the job's present version has been replaced.
   *
   * @param job the job whose checkpoint the cut is
   * @param dropped the operators and states that the next version does not get
   */
  public VersionHistory leaving(
      ClusterState state,
      JobSpec spec,
      JobState job,
      CheckpointId cut,
      VersionStep step,
      List<String> dropped) {
    CheckpointState taken = job.checkpoint(cut);
    FormerVersion writer = taken == null ? null : job.versions().of(taken.attempt());
    List<PreviousVersion> all = new ArrayList<>(previous);
    all.add(
        new PreviousVersion(
            present(),
            spec,
            job.id(),
            taken == null || job.holdsState(taken) ? cut : CheckpointId.NONE,
            writer == null ? new TreeSet<>() : writer.dropped(),
            state.wallMillis(),
            state.elapsedMillis(),
            step.returnsTo() < present() ? step.returnsTo() : 0,
            false,
            step.returnsTo() > 0 && state.hasLevel(RuleLevel.CONTINUED_CUTS)));
    // What a rollback drops was added after its target, so the older versions do not miss it.
    all.replaceAll(
        each ->
            each.number() > step.returnsTo() && (step.irreversible() || each.needsAnyOf(dropped))
                ? each.withIrreversible(true)
                : each);
    while (all.size() > MAX_VERSIONS || (all.size() > 1 && estimatedBytes(all) > MAX_BYTES)) {
      all.remove(0);
    }
    return new VersionHistory(all);
  }

  /**
   * Returns a copy in which the present version has been left for the cut of a previous one. The
   * checkpoint at which it was left becomes its own cut, so that the return can be undone.
   *
   * @param lacking what the version that is left did not get of that checkpoint
   */
  public VersionHistory leavingForCut(
      ClusterState state,
      JobSpec spec,
      JobState job,
      CheckpointId last,
      long target,
      Set<String> lacking) {
    List<PreviousVersion> all =
        new ArrayList<>(
            leaving(state, spec, job, last, new VersionStep(target, false), List.of()).previous());
    PreviousVersion left = all.remove(all.size() - 1);
    TreeSet<String> without = new TreeSet<>(left.lacking());
    without.addAll(lacking);
    // A version that repeats an older one cannot use the later states either.
    PreviousVersion same = version(returnedTo());
    if (state.hasLevel(RuleLevel.CONTINUED_CUTS)) {
      all.replaceAll(each -> each.number() == target ? each.withResumed(true) : each);
    }
    all.add(
        left.withLacking(without)
            .withIrreversible(same != null && same.irreversible())
            .withResumed(false));
    return new VersionHistory(all);
  }

  /** Returns a copy in which a version has its own state again. */
  public VersionHistory withStateOf(long number) {
    return new VersionHistory(
        previous.stream()
            .map(each -> each.number() == number ? each.withIrreversible(false) : each)
            .toList());
  }

  private static long estimatedBytes(List<PreviousVersion> versions) {
    return versions.stream()
        .mapToLong(each -> FormerVersion.estimatedBytes(each.spec(), each.lacking().size()))
        .sum();
  }
}
