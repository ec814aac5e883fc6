package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.value.Editable;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A version that a job's name has run, and to which a user can roll back. Unlike a {@link
 * FormerVersion}, it is kept even when none of its checkpoints is left. This class is immutable.
 *
 * @param number the version's number within the name, from 1
 * @param job the job that ran the version last
 * @param cut that job's checkpoint from which the next version started, or NONE. It may be gone
 * @param lacking the operators and states in the cut that this version itself does not get. There
 *     are some only if an older version has written the cut
 * @param replacedWallMillis when the next version took its place
 * @param replacedElapsedMillis the same time, by the clock in the replicated state
 * @param returnedTo the number of the version to which a rollback went from here, or 0 if the next
 *     version was a new one
 * @param irreversible whether a change since then keeps this version from using today's state
 * @param resumed whether a rollback has started a version from the cut; see {@link #isContinued}
 */
@Editable
public record PreviousVersion(
    @Field(1) long number,
    @Field(2) JobSpec spec,
    @Field(3) JobId job,
    @Field(4) CheckpointId cut,
    @Field(5) SortedSet<String> lacking,
    @Field(6) long replacedWallMillis,
    @Field(7) long replacedElapsedMillis,
    @Field(8) long returnedTo,
    @Field(9) boolean irreversible,
    @Field(value = 10, level = RuleLevel.CONTINUED_CUTS) boolean resumed)
    implements PreviousVersionEdit.With {
  /** Copies the set. */
  public PreviousVersion {
    lacking = Collections.unmodifiableSortedSet(new TreeSet<>(lacking));
  }

  /**
   * Returns whether a later version has gone on from the cut, and so may have appended to the files
   * that were open in it. That is so unless the job has left this version for another cut.
   */
  public boolean isContinued() {
    return returnedTo == 0 || resumed;
  }

  /**
   * Returns whether this version cannot do without some of these operators and states. It can do
   * without the state of a sink, which then begins with the next record.
   */
  boolean needsAnyOf(List<String> dropped) {
    return dropped.stream()
        .filter(each -> !each.endsWith(UpgradeRequest.UNFINISHED))
        .map(each -> spec.graph().operator(RestoreWish.operatorOf(each)))
        .anyMatch(node -> node != null && node.kind() != OperatorNode.Kind.SINK);
  }

  void addTo(Hash64 hash) {
    hash.add(number).add(spec.computeHash()).add(job.value()).add(cut.value());
    lacking.forEach(hash::add);
    hash.add(lacking.size()).add(replacedWallMillis).add(replacedElapsedMillis);
    hash.add(returnedTo).add(irreversible);
    if (resumed) {
      hash.add("resumed");
    }
  }
}
