/**
 * A proxy between each two processes, which cuts, delays and resets. It knows no protocol. Begin
 * reading at {@link io.cairn.chaos.faults.net.FaultNetwork}.
 */
@NullMarked
package io.cairn.chaos.faults.net;

import org.jspecify.annotations.NullMarked;
