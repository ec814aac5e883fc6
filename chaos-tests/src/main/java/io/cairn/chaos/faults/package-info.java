/**
 * What makes a machine fail, in a package each for its network, its clock and its disks. When and
 * whom it strikes is not decided here.
 */
@NullMarked
package io.cairn.chaos.faults;

import org.jspecify.annotations.NullMarked;
