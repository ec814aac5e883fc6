/**
 * Watches what all jobs on an agent share: its memory, its disk, its limits and its reach. It
 * decides when the process exits by its own choice. Begin with {@link
 * io.cairn.agent.health.ProcessWatch}.
 */
@NullMarked
package io.cairn.agent.health;

import org.jspecify.annotations.NullMarked;
