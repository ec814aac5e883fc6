/**
 * Simulates full disks, failed disks and damaged files. Begin reading at {@link
 * io.cairn.chaos.faults.disk.SmallDisk}.
 */
@NullMarked
package io.cairn.chaos.faults.disk;

import org.jspecify.annotations.NullMarked;
