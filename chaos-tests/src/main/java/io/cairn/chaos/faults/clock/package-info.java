/**
 * Wall clocks of single processes, set by libfaketime. Begin reading at {@link
 * io.cairn.chaos.faults.clock.FakeClock}.
 */
@NullMarked
package io.cairn.chaos.faults.clock;

import org.jspecify.annotations.NullMarked;
