/**
 * Runs a whole job in one process, for debugging in an IDE and for tests. Begin with {@link
 * io.cairn.local.LocalJob}.
 *
 * <p>The tasks run on {@code agent.runtime}, as they do on an agent. This package must not depend
 * on the coordinators: {@code LocalCheckpoints} makes the few decisions that a local job needs.
 */
@NullMarked
package io.cairn.local;

import org.jspecify.annotations.NullMarked;
