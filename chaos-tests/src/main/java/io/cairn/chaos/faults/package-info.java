/**
 * The mechanisms that make things fail. There is one subpackage each for the network, clocks, disks
 * and external servers. The package {@code nemesis} decides which process gets a fault.
 */
@NullMarked
package io.cairn.chaos.faults;

import org.jspecify.annotations.NullMarked;
