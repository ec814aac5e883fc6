/**
 * The answers to queries: JSON views of the cluster, its jobs and their checkpoints, and the stream
 * of server-sent events.
 *
 * <p>This package only reads. It must not propose events or depend on {@code admin.commands}. The
 * components of the records named {@code ...Json} are the field names of the HTTP API, so they must
 * not be renamed.
 *
 * <p>Begin with {@link io.cairn.coordinator.admin.views.Reads}.
 */
@NullMarked
package io.cairn.coordinator.admin.views;

import org.jspecify.annotations.NullMarked;
