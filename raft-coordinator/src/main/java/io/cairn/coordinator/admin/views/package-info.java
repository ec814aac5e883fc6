/**
 * The answers to queries: JSON views of the cluster, its jobs and their checkpoints, and the stream
 * of server-sent events.
 *
 * <p>This package only reads. It must not propose events to the Raft log, and must not depend on
 * {@code admin.commands}. The Java records named {@code ...Json} are serialized directly. Their
 * field names are therefore part of the HTTP API and must not be changed.
 *
 * <p>Begin with {@link io.cairn.coordinator.admin.views.Reads}.
 */
@NullMarked
package io.cairn.coordinator.admin.views;

import org.jspecify.annotations.NullMarked;
