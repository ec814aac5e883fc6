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
 */
@Internal
public record BareTraits(
    int slotGroup, boolean assignsState, boolean outlivesOthers, String description) {
  /** The traits of an operator that has none. */
  public static final BareTraits NONE = new BareTraits(0, false, false, "");
}
