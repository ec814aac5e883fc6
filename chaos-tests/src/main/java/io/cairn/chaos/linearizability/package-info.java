/**
 * Checks whether a history of concurrent operations is linearizable. The package knows nothing
 * about Cairn. Begin reading at {@link io.cairn.chaos.linearizability.LinearizabilityChecker}.
 */
@NullMarked
package io.cairn.chaos.linearizability;

import org.jspecify.annotations.NullMarked;
