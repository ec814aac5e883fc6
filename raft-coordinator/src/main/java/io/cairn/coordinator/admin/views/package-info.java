/**
 * The answers to queries: JSON views of the cluster, its jobs and their checkpoints, and the stream
 * of server-sent events.
 *
 * <p>This package only reads. It must not propose events to the Raft log, and must not depend on
 * {@code admin.commands}. The classes named {@code ...Json} build the records of {@link
 * io.cairn.admin.answer}, which clients read.
 *
 * <p>Begin with {@link io.cairn.coordinator.admin.views.Reads}.
 */
@NullMarked
package io.cairn.coordinator.admin.views;

import org.jspecify.annotations.NullMarked;
