/**
 * Changes the wall clock of individual processes with libfaketime. Begin reading at {@link
 * io.cairn.chaos.faults.clock.FakeClock}.
 */
@NullMarked
package io.cairn.chaos.faults.clock;

import org.jspecify.annotations.NullMarked;
