package io.cairn.api.bare;

import io.cairn.api.Internal;

/**
 * What the coordinators know about a bare operator, beyond its place in the graph. A cluster below
 * format level 13 ignores it.
 *
 * @param slotGroup a number above 0 if the tasks share their slots with those of the other
 *     operators that have this number
 * @param assignsState whether the job's operators find their stored state themselves, with {@link
 *     BareContext#restoredJob}. Only the first operator may say so.
 * @param outlivesOthers whether the operator's task keeps running when the tasks that it sends to
 *     restart; see {@link BareOperator#replaced}. Only a first operator with one task may say so.
 * @param description a title for people, followed by any lines of details
 * @param beginsAgain whether only savepoints hold the job's state, unless the job has started with
 *     state. Only the first operator may say so. It needs format level 14.
 */
@Internal
public record BareTraits(
    int slotGroup,
    boolean assignsState,
    boolean outlivesOthers,
    String description,
    boolean beginsAgain) {
  /** The traits of an operator that has none. */
  public static final BareTraits NONE = new BareTraits(0, false, false, "");

  /** Creates the traits of an operator whose checkpoints hold its state. */
  public BareTraits(
      int slotGroup, boolean assignsState, boolean outlivesOthers, String description) {
    this(slotGroup, assignsState, outlivesOthers, description, false);
  }
}
