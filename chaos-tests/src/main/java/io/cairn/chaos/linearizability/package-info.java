/**
 * Whether calls that overlapped can be put into one order. It knows nothing of Cairn. Begin reading
 * at {@link io.cairn.chaos.linearizability.LinearizabilityChecker}.
 */
@NullMarked
package io.cairn.chaos.linearizability;

import org.jspecify.annotations.NullMarked;
