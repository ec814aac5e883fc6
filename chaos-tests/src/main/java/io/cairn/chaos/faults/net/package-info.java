/**
 * A TCP proxy between every two processes, which can cut, delay and reset their connections. The
 * proxy knows nothing about the protocols that it carries. Begin reading at {@link
 * io.cairn.chaos.faults.net.FaultNetwork}.
 */
@NullMarked
package io.cairn.chaos.faults.net;

import org.jspecify.annotations.NullMarked;
