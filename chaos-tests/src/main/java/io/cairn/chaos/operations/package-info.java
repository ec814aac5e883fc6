/**
 * The suite {@code operations} of {@code bin/chaos}. It sends random commands of an administrator
 * to a real cluster with too few slots, several at once, and sends signals to its processes.
 *
 * <p>The suite knows Cairn only through its processes, its HTTP API and its files. Its checkers
 * ({@code LedgerOutput}, {@code SlotCheck}, {@code SavepointCheck} and {@code Findings}) take plain
 * values, so that tests can plant faults without a cluster. Begin reading at {@link
 * io.cairn.chaos.operations.OperationsRun}.
 */
@NullMarked
package io.cairn.chaos.operations;

import org.jspecify.annotations.NullMarked;
