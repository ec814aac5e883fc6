/**
 * Runs a whole job in one process, for debugging in an IDE and for tests. Begin with {@link
 * io.cairn.local.LocalJob}.
 *
 * <p>The tasks run on {@code agent.runtime}, as they do on an agent. Of the coordinators, this
 * package uses only the checkpoint protocol, which {@link io.cairn.local.LocalCoordinator} runs.
 */
@NullMarked
package io.cairn.local;

import org.jspecify.annotations.NullMarked;
