/**
 * A whole job in one process, for people who write it: in an editor, with breakpoints, or in a
 * test.
 *
 * <p>It knows the job API and {@code agent.runtime}, which runs the tasks here as on an agent. It
 * must not know coordinators: what they would decide is in {@link io.cairn.local.LocalCheckpoints}.
 */
@NullMarked
package io.cairn.local;

import org.jspecify.annotations.NullMarked;
